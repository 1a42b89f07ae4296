/** The phrases of the timeline in simplified Chinese, by their English. See `chinese-sentences.ts`. */
export const TIMELINE_PHRASES: Record<string, string> = {
  // Operations, and what agents answer
  "the {0} of {1} on {2} (every {3}) failed": "{1} 在 {2} 上的[0]操作（每 {3}）失败",
  "the {0} of {1} on {2} failed": "{1} 在 {2} 上的[0]操作失败",
  "{0} of {1} on {2} (every {3}) failed": "{1} 在 {2} 上的[0]操作（每 {3}）失败",
  "{0} of {1} on {2} (every {3}) ended": "{1} 在 {2} 上的[0]操作（每 {3}）结束",
  "{0} of {1} on {2} failed": "{1} 在 {2} 上的[0]操作失败",
  "{0} of {1} on {2} began": "{1} 在 {2} 上的[0]操作开始",
  "{0} of {1} on {2} ended": "{1} 在 {2} 上的[0]操作结束",
  "resource {0} on {1} was reported as failed": "{1} 上的资源 {0} 被报告为失败",
  "Not running": "未运行",
  "Error occurred": "发生错误",
  "Timed out": "超时",
  "Not installed": "未安装",
  "reason:": "原因：",

  // The scheduler's decisions
  "decided:": "集群决定：",
  "Start {0} ({1})": "在 {1} 上启动 {0}",
  "Start {0}": "启动 {0}",
  "Stop {0}": "停止 {0}",
  "Move {0}": "移动 {0}",
  "Migrate {0}": "迁移 {0}",
  "Recover {0}": "恢复 {0}",
  "Restart {0}": "重启 {0}",
  "Reload {0}": "重新加载 {0}",
  "Promote {0}": "提升 {0}",
  "Demote {0}": "降级 {0}",
  "Fence ({0}) {1}": "隔离（{0}）{1}",
  "due to": "原因：",
  "node availability": "节点可用性",
  "resource definition change": "资源定义已更改",
  "peer is no longer part of the cluster": "该节点已不在集群中",
  "and {0} more": "另有 {0} 项",

  // Changes of the configuration
  "{0} on {1} changed the configuration (no saved copy shows what changed)":
    "{0} 在 {1} 上更改了配置（没有保存的副本能显示更改内容）",
  "somebody restored an older configuration, which": "有人恢复了较早的配置，该配置",
  "{0} on {1}": "{1} 上的 {0}",
  "moved the promoted role of {0} to {1}": "将 {0} 的主角色移至 {1}",
  "moved {0} to {1}": "将 {0} 移至 {1}",
  "cleared the move of the promoted role of {0} to {1}": "清除了将 {0} 的主角色移至 {1} 的约束",
  "cleared the move of {0} to {1}": "清除了将 {0} 移至 {1} 的约束",
  "banned the promoted role of {0} from {1}": "禁止 {0} 在 {1} 上被提升",
  "banned {0} from {1}": "禁止 {0} 在 {1} 上运行",
  "cleared the ban of the promoted role of {0} from {1}": "解除了 {0} 在 {1} 上被提升的禁令",
  "cleared the ban of {0} from {1}": "解除了 {0} 在 {1} 上运行的禁令",
  "disabled {0}": "禁用了 {0}",
  "enabled {0}": "启用了 {0}",
  "made {0} unmanaged": "将 {0} 设为不受管理",
  "made {0} managed": "将 {0} 设为受管理",
  "put {0} in {1}": "将 {0} 置于“[1]”状态",
  "took {0} out of {1}": "使 {0} 退出“[1]”状态",
  "turned maintenance mode on": "开启了维护模式",
  "turned maintenance mode off": "关闭了维护模式",
  "cleaned up or refreshed resources": "清理或刷新了资源",
  "created resource {0}": "创建了资源 {0}",
  "created fence device {0}": "创建了隔离设备 {0}",
  "created group {0}": "创建了组 {0}",
  "created clone {0}": "创建了克隆 {0}",
  "deleted resource {0}": "删除了资源 {0}",
  "deleted fence device {0}": "删除了隔离设备 {0}",
  "deleted group {0}": "删除了组 {0}",
  "deleted clone {0}": "删除了克隆 {0}",
  "added the {0} operation of {1}": "添加了 {1} 的[0]操作",
  "removed the {0} operation of {1}": "移除了 {1} 的[0]操作",
  "changed the {0} operation of {1} from {2} to {3}": "将 {1} 的[0]操作从 {2} 改为 {3}",
  "added constraint {0}": "添加了约束 {0}",
  "removed constraint {0}": "移除了约束 {0}",
  "changed constraint {0}": "更改了约束 {0}",
  "added node {0}": "添加了节点 {0}",
  "removed node {0}": "移除了节点 {0}",
  "set property {0} to {1}": "将属性 {0} 设为 {1}",
  "set resource default {0} to {1}": "将资源默认值 {0} 设为 {1}",
  "set operation default {0} to {1}": "将操作默认值 {0} 设为 {1}",
  "set {0} of {1} to {2}": "将 {1} 的 {0} 设为 {2}",
  "changed property {0} from {1} to {2}": "将属性 {0} 从 {1} 改为 {2}",
  "changed {0} of {1} from {2} to {3}": "将 {1} 的 {0} 从 {2} 改为 {3}",
  "changed {0} of {1} (secret, not shown)": "更改了 {1} 的 {0}（机密，不显示）",
  "removed property {0}": "移除了属性 {0}",
  "removed {0} of {1}": "移除了 {1} 的 {0}",
  "from {0} to {1}": "从 {0} 到 {1}",
  "{0} is banned from {1}": "{0} 不得在 {1} 上运行",
  "{0} prefers {1}, score {2}": "{0} 优先选择 {1}，分数 {2}",
  "{0} avoids {1}, score {2}": "{0} 避开 {1}，分数 {2}",
  "{0} is placed by a rule": "{0} 的位置由规则决定",
  "{0} with {1}, score {2}": "{0} 与 {1} 共置，分数 {2}",

  // Nodes, quorum and fencing
  "pacemakerd started on node {0} (id {1})": "节点 {0}（{1}）上的 pacemakerd 已启动",
  "pacemakerd has exited on {0}; waiting for it to restart":
    "{0} 上的 pacemakerd 已退出，正在等待其重启",
  "Quorum acquired ({0} members)": "获得法定票数（{0} 个成员）",
  "Quorum lost ({0} members)": "失去法定票数（{0} 个成员）",
  "no vote from the quorum device": "仲裁设备没有投票",
  "Designated Controller is nobody": "目前没有 DC",
  "Designated Controller is {0}": "DC 为 {0}",
  "State transition: {0} is the Designated Controller": "{0} 成为 DC",
  "A new membership ({0}) was formed. Members": "形成了新的成员关系（{0}）。成员",
  "joined:": "加入：",
  "left:": "离开：",
  "Lost {0}: it has left the corosync membership": "{0} 失联：它已离开 corosync 成员关系",
  "Lost {0}: pacemakerd has stopped there": "{0} 失联：pacemakerd 已退出",
  "Node {0} state is now lost": "节点 {0} 现已失联",
  "Stopping: the resources of this node are moved or stopped first":
    "正在停止：先移走或停止此节点上的资源",
  "Connected to remote node {0}": "已连接到远程节点 {0}",
  "Lost connection to remote node {0}": "与远程节点 {0} 的连接中断",
  "Cluster node {0} will be fenced": "集群节点 {0} 将被隔离",
  "Remote node {0} will be fenced": "远程节点 {0} 将被隔离",
  "Requesting fencing ({0}) of node {1}": "正在请求隔离（{0}）节点 {1}",
  "{0} requests fencing ({1}) of {2}; this node coordinates it":
    "{0} 请求隔离（{1}）{2}，由此节点协调",
  "{0} requests fencing ({1}) of {2}; {3} coordinates it": "{0} 请求隔离（{1}）{2}，由 {3} 协调",
  "{0} wants to {1} {2}, operation {3}": "{0} 请求隔离（{1}）{2}，操作 {3}",
  "Fencing ({0}) of {1} by {2}, requested by {3}, succeeded":
    "{2} 应 {3} 的请求成功隔离（{0}）了 {1}",
  "Fencing ({0}) of {1} by {2}, requested by {3}, failed": "{2} 应 {3} 的请求隔离（{0}）{1} 失败",
  "Fencing ({0}) of {1}, requested by {2}, failed": "应 {2} 的请求隔离（{0}）{1} 失败",
  "fencing ({0}) of {1} succeeded": "隔离（{0}）{1} 成功",
  "fencing ({0}) of {1} failed": "隔离（{0}）{1} 失败",
  "Fencing of {0} failed (attempt {1})": "隔离 {0} 失败（第 {1} 次尝试）",
  "unfencing of {0} failed": "解除 {0} 的隔离失败",
  "no fence device can do it": "没有隔离设备能做到",
  "somebody confirmed by hand that {0} is off": "有人手动确认 {0} 已关机",
  "{0} joined the cluster": "{0} 加入了集群",
  "a node joined the cluster": "有节点加入了集群",
  "the cluster was told to stop on {0}": "{0} 上的集群被要求停止",
  "the failures of {0} on {1} were cleaned up or expired":
    "{0} 在 {1} 上的失败记录已被清理或已过期",
  "{0} on {1} went from {2} to {3}": "{1} 上的 {0} 从 {2} 变为 {3}",
  "ticket {0} went from {1} to {2}": "票据 {0} 从 {1} 变为 {2}",

  // Causes
  "probably:": "可能是：",
  "{0} stopped answering (power, crash or network)": "{0} 停止响应（断电、崩溃或网络故障）",
  "{0} stopped answering (its fence device reported it as powered off)":
    "{0} 停止响应（其隔离设备报告已断电）",
  "{0} was cut off from the others (the machine kept running, as its log shows)":
    "{0} 与其他节点断开（其日志显示机器仍在运行）",
  "corosync ended on {0} (the machine kept running, as its log shows)":
    "{0} 上的 corosync 已退出（其日志显示机器仍在运行）",
  "{0} stopped answering while it was being fenced": "{0} 在被隔离期间停止响应",
  "{0} stopped answering while {1} was cut off; the outage is counted from the last sign of life of {2}, so it may really have been shorter":
    "{0} 在 {1} 断开期间停止响应；中断时间从它最后一次响应算起，实际可能更短",
  "{0} was already down when {1} started (a power cut?); the time before that is NOT counted below":
    "{1} 启动时 {0} 已经宕机（停电？）；此前的时间未计入下方数据",
  "{0} went down with no other node to see it (a power cut?); the time until its boot is NOT counted below":
    "{0} 宕机时没有其他节点察觉（停电？）；到它重新启动为止的时间未计入下方数据",
  "booted after a crash or a fencing; the outages shown are counted only from that boot, and another node's timeline may show when they began":
    "在崩溃或被隔离后重新启动；中断时间从启动时算起，其他节点可能有更多信息",
  "{0} was fenced": "{0} 被隔离",
  "at the request of {0}": "（应 {0} 的请求）",
  "its shutdown took longer than shutdown-escalation": "它的关闭耗时超过 shutdown-escalation",
  "declared lost after {0} s": "{0} 秒后被判定为失联",
  "declared lost after {0}": "{0} 后被判定为失联",
  "SBD reset it for a poison pill from {0}": "SBD 因收到 {0} 的毒丸消息而将其复位",
  "its watchdog reset it": "它被看门狗复位",
  "{0} lost quorum: too few nodes were left": "{0} 失去法定票数：剩余节点太少",
  "and the quorum device did not vote for it": "且仲裁设备没有为它投票",
  "a time-based rule took effect, or a timeout expired": "基于时间的规则生效，或某个超时到期",
  "nothing was changed and nothing failed": "没有任何更改，也没有任何故障",
  "the cluster would have stopped the service anyway; a configuration change only made the scheduler run at that moment":
    "集群状态本就要求此次停止，配置更改只是触发了调度器",
  "the cluster stopped the service, but the scheduler's input for that decision is not in these files":
    "集群停止了该服务，但这些文件中没有该决定的调度器输入",
  "the service was found stopped on {0}; no monitor saw when it ended":
    "发现该服务在 {0} 上已停止，没有监控操作看到它何时结束",
  "the service ended while the cluster was not running on {0}":
    "该服务在 {0} 上的集群未运行期间结束",
  "{0} ran on {1} and {2} at once": "{0} 曾同时在 {1} 和 {2} 上运行",
  "the cluster was in maintenance": "集群当时处于维护状态",
  "{0} was in maintenance": "{0} 当时处于维护状态",
  "removed {0} from the cluster": "将 {0} 移出了集群",
  "started without a fencing of {0}": "在未隔离 {0} 的情况下被启动",

  // What to do
  "repair what made {0} fail, then run {1}": "修复导致 {0} 失败的原因，然后运行 {1}",
  "repair what made {0} fail on {1}, if you have not yet; no cleanup is needed any more":
    "如尚未修复，请修复导致 {0} 在 {1} 上失败的原因；已无需清理",
  "repair what made {0} fail on {1}; while {2} is shut down, only {3} clears that failure":
    "修复导致 {0} 在 {1} 上失败的原因；{2} 关机期间只有 {3} 能清除该失败记录",
  "nothing urgent for {0}: it was back {1} s later": "{0} 无需紧急处理：它在 {1} 秒后已恢复",
  "nothing urgent for {0}: it was back {1} later": "{0} 无需紧急处理：它在 {1} 后已恢复",
  "to find out what happened to {0}, run {1} there": "要查明 {0} 发生了什么，请在该节点上运行 {1}",
  "if {0} is still offline, check its power and network, then run {1}":
    "如果 {0} 仍然离线，请检查其电源和网络，然后运行 {1}",
  "if {0} is still offline, run {1}": "如果 {0} 仍然离线，请运行 {1}",
  "{0} was removed from the cluster": "{0} 已被移出集群",
  "{0} was removed without being fenced, and may still run {1}: power it off, then check the data":
    "{0} 未经隔离就被移除，可能仍在运行 {1}：请将其断电，然后检查数据",
  "repair the fence device, or power {0} off by hand and only then run {1}":
    "修复隔离设备，或先手动将 {0} 断电，之后再运行 {1}",
  "{0} shows why it is still down": "{0} 可显示它为何仍不可用",
  "{0} is not configured any more; {1} lists earlier configurations":
    "{0} 已不在配置中；{1} 可列出以前的配置",
  "it is not known which part of the change caused this; {0} shows what decides its node now":
    "无法确定是更改的哪一部分导致的；{0} 可显示目前决定其节点的因素",
  "the change is still in effect; if it is not wanted, undo this part":
    "该更改仍然有效；如果不需要，请撤销这一部分",
  "the change is still in effect; to undo it, run {0}": "该更改仍然有效；要撤销，请运行 {0}",
  "the change expires at {0} {1}; to undo it, run {2}":
    "该更改将于 {0} {1} 到期；要撤销，请运行 {2}",
  "the constraint expired at {0} {1}": "该约束已于 {0} {1} 到期",
  "read the service's own log": "请查看该服务自己的日志",
  "check the data of {0}: two copies may have written to it":
    "请检查 {0} 的数据：可能有两个副本写入过",
  "make sure that only the cluster starts the service: not systemd at boot ({0}), and not a person":
    "确保只有集群启动该服务：不要由 systemd 在开机时启动（{0}），也不要手动启动",
  "if the network between the nodes was down, check that fencing is enabled and works":
    "如果节点间的网络曾中断，请检查隔离是否已启用且有效",
  "if services should stay where they are, set resource-stickiness higher than their location scores":
    "如果希望服务留在原节点，请将 resource-stickiness 设得高于其位置分数",
  "unless somebody set {0} by hand, check what that attribute measures on {1}":
    "除非有人手动设置了 {0}，否则请在 {1} 上检查该属性所测量的对象",
  "more than half of the nodes must run and reach each other; see {0}":
    "必须有超过半数的节点在运行且互通；见 {0}",
  "{0} on {1} tells whether that node could not reach the arbitrator, or the arbitrator voted for the other partition":
    "在 {1} 上运行 {0} 可知它是无法联系仲裁者，还是输给了另一方",
  "{0} shows whether the ticket is granted now": "{0} 可显示票据目前是否已授予",
  "the cause is in the files of the node that was the DC then; {0} collects those of all nodes":
    "原因记录在当时 DC 节点的文件中；{0} 可收集所有节点的文件",
  "the cause is in the files of {0}, which was the DC; run {1} again when that node answers":
    "原因记录在当时的 DC {0} 的文件中；该节点恢复响应后请再次运行 {1}",

  // Remarks
  "Outages of that time may be missing: run this on another node, or collect all nodes' logs with {0}":
    "那段时间的中断可能缺失：请在其他节点查看，或用 {0} 收集所有节点的日志",
  "A remote node keeps no record of outages: run this on a cluster node":
    "远程节点不记录中断：请在集群节点上查看",
  "{0} has no quorum: services that are shown as down may be running on other nodes":
    "{0} 没有法定票数：显示为不可用的服务可能正在其他节点上运行",
  "{0} was out of the cluster until {1} {2}": "{0} 直到 {1} {2} 都不在集群中",
  "pacemaker.log reaches back only to {0} {1}: earlier outages may be missing":
    "pacemaker.log 只能追溯到 {0} {1}：更早的中断可能缺失",
  "has no pacemaker.log (see PCMK_logfile), and the journal is not read: outages may be missing":
    "没有 pacemaker.log（见 PCMK_logfile），且不读取 journal：中断记录可能缺失",
  "The clock of {0} could not be compared with the others": "无法将 {0} 的时钟与其他节点比较",
  "The clock of {0} was set back by {1} or more; the times of earlier events are corrected by that amount":
    "{0} 的时钟曾被回拨至少 {1}；更早的时间已作修正",
  "DANGER: at {0} {1}": "危险：在 {0} {1}",
  "Check its data": "请检查其数据",
  "There are {0} more such cases": "另有 {0} 起此类情况",
  "Only the last {0} events are shown; {1} has all": "只显示最近 {0} 个事件；{1} 可显示全部",
  "Only {0} outages are shown; {1} has all": "只显示 {0} 次中断；{1} 可显示全部",
  "Causes and changes are left out, because the ACLs hide a part of the CIB from you":
    "未显示原因和更改，因为 ACL 对你隐藏了部分 CIB",
};
