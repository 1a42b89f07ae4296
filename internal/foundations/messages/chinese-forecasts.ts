import type { ENGLISH_FORECASTS } from "./english-forecasts.ts";

export const CHINESE_FORECASTS: Record<keyof typeof ENGLISH_FORECASTS, string> = {
  "advice.effects": "执行此命令后，{effects}。",
  "advice.not-safe": "请先处理其他问题，因为常用的命令现在不安全。",
  "advice.not-tried": "无法模拟此命令，因此请先加上 --dry-run 运行。",
  "advice.run-this": "{conditions}，请运行：",
  "advice.would-be-fenced": "{node} 将被隔离",
  "detail.device-does-not-vote": "仲裁设备在另一个节点上没有投票",
  "held-up.by-anything":
    "必须先等 {resource} 在 {node} 上的[task]操作结束，因为未启用 independent-recovery",
  "held-up.tie.attribute": "读取节点属性 {id} 的规则",
  "held-up.tie.colocation": "共置约束 {id}",
  "held-up.tie.deleted": "已删除的资源 {id}（它可能是同一个服务）",
  "held-up.tie.guest": "客户机 {id}",
  "held-up.tie.node": "对 {id} 的隔离或恢复（不能与该操作重叠）",
  "held-up.tie.order": "顺序约束 {id}",
  "held-up.tie.utilization": "两者共用的节点容量",
  "held-up.tied": "必须先等 {resource} 在 {node} 上的[task]操作结束，原因是{why}",
  "held-up.within":
    "必须先等 {resource} 在 {node} 上的[task]操作结束，因为两者属于同一个组、克隆或捆绑",
  "detail.due-on": "集群正在 {nodes} 上将其投入服务",
  "detail.last-failure": "{node}，[task]：[reason]",
  "detail.no-such-plug": "它没有名为 {plugs} 的插口",
  "detail.on-nodes": "在 {nodes} 上",
  "detail.probe-answer": "对上次探测的回答是“{reason}”",
  "forecast.cannot-fence": "没有隔离设备能隔离 {node}，因此其资源不会恢复。",
  "forecast.cannot-unfence":
    "没有隔离设备能解除 {node} 的隔离，因此需要解除隔离的资源不会在那里启动。",
  "forecast.confirmed-while-running":
    "{node} 仍在运行，因此其服务可能重复运行。它将被逐出集群；如果它有看门狗或 fence-reaction 为 panic，还会被复位。",
  "forecast.commits-may-wait":
    "维护期间，{resource} 的主库不会单独继续：如果 {node} 上的备库停止，所有提交都会等到维护结束。要在 {node} 上作业，请先运行 'muster standby {node}'。",
  "forecast.demotes-while-stale": "{resource} 将被降级，而它在 {node} 上的副本尚未同步。",
  "forecast.fence-device-failed":
    "隔离设备 {resource} 已失败。如果隔离需要它而未成功，则不会恢复任何资源。",
  "forecast.fencing-lost": "没有其他节点能隔离 {nodes}。此类节点发生故障时，其资源不会恢复。",
  "forecast.left-running":
    "{node} 离开时不会停止 {resources}。如果该机器宕机，没有其他节点会接管。",
  "forecast.left-running-unfenced":
    "{node} 离开时不会停止 {resources}。隔离已关闭，因此集群会认为它们已停止，并可能再次启动它们。",
  "forecast.lost-disks": "它已失去 SBD 磁盘，并且{why}",
  "forecast.needs-peer": "启用 two_node 时，它需要对端节点",
  "forecast.needs-watchdog":
    "在 {nodes} 上，如果节点没有看门狗，或其看门狗超时长于 stonith-watchdog-timeout，pacemakerd 将会关闭。",
  "forecast.no-fence-device":
    "stonith-enabled 为 true 且未定义隔离设备时，不会启动或停止任何资源。",
  "forecast.no-monitor": "{resource} 没有监控操作，因此集群不会发现它的故障。",
  "forecast.no-watchdog": "没有节点报告有看门狗。",
  "forecast.order-cycle": "{cycle}。此循环中的资源无法启动或移动。",
  "forecast.promotes-stale": "{resource} 将在未同步的 {node} 上被提升，可能丢失数据。",
  "forecast.quorum-lost": "剩余的节点将没有法定票数。",
  "forecast.remote-needs-watchdog":
    "在 {nodes} 上，如果 sbd 未运行，或其看门狗超时长于 stonith-watchdog-timeout，Pacemaker 自带的 pacemaker-remoted 将会关闭。",
  "forecast.shutdown-blocked":
    "{node} 运行着目前无法停止的 {resources}，因此不能关闭。它会等到 shutdown-escalation 结束，之后可能被隔离。",
  "forecast.standby-blocked": "待机后，{node} 仍会运行 {resources}。",
  "forecast.twice-after-leaving":
    "{resource} 可能重复运行：{node} 离开时没有停止它，且隔离已关闭。",
  "forecast.twice-in-minority": "{resources} 可能重复运行：{nodes} 可能仍在运行，且不会被隔离。",
  "forecast.twice-unfenced": "{resource} 可能重复运行：{node} 未被隔离，可能仍在运行。",
  "forecast.reset-for.dlm": "DLM（{resources}）依赖于离开的节点被复位",
  "forecast.reset-for.migration": "{resources} 可能正在迁移到该节点而未被察觉",
  "forecast.reset-for.no-lease":
    "只有在 watchdog-lease=true 且所有节点都运行 muster 0.8.0 时，远程节点才会自行停止其服务",
  "forecast.reset-for.not-stopped":
    "由于维护模式、is-managed=false 或停止失败，集群不会停止 {resources}",
  "forecast.reset-for.policy": "no-quorum-policy 要求如此",
  "forecast.reset-for.remote": "由于 {resources}，远程节点不得自行停止其服务",
  "forecast.reset-for.slow-stops":
    "根据最近记录的时间，停止 {resources} 所需的时间接近或超过看门狗的超时",
  "forecast.switch-restart-resets": "失去法定人数（例如交换机重启）会导致 {nodes} 被复位：{why}",
  "forecast.watchdog-reset": "{node} 将被其看门狗复位：{why}。",
  "forecast.would-lack-quorum": "它将没有法定票数",
};
