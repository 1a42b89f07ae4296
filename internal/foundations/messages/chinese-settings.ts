import type { ENGLISH_SETTINGS } from "./english-settings.ts";

export const CHINESE_SETTINGS: Record<keyof typeof ENGLISH_SETTINGS, string> = {
  "certificate-expires.effect": "客户端会拒绝已过期的证书。",
  "certificate-expires.next":
    "请续期该证书，并用 'muster sync' 复制它；见 'muster help own-application'。",
  "certificate-expires.over": "{nodes} 上 {id} 的证书 {file} 已于 {date} 过期",
  "certificate-expires.text": "{nodes} 上 {id} 的证书 {file} 将于 {date} 过期",
  "host-key-differs.effect": "服务迁移后，客户端会把服务器当作冒充者，并拒绝连接。",
  "host-key-differs.next":
    "请为该服务生成它自己的密钥，在其设置中用 HostKey 指定，然后运行 'muster sync'。同步不会复制 /etc/ssh/ssh_host_*。",
  "host-key-differs.text": "{id} 使用所在机器的 SSH 主机密钥，而各节点的密钥不同",
  "service-config-broken.effect": "它下次在该节点上会启动失败。",
  "service-config-broken.text": "{id} 在 {nodes} 上拒绝了 {file} 中的配置",
  "service-config-broken.next": "请在这些节点上更正该文件。集群不会复制它。",
  "service-file-differs.changed-next":
    "确认该差异之后，又有副本被修改。如果各副本应当一致，请用此 id 运行 'muster check --unacknowledge'，然后同步。否则，请在每个需要该修改的节点上进行修改，然后运行：",
  "service-file-differs.conflict": "{what}；它在 {nodes} 上被分别修改过",
  "service-file-differs.effect": "故障转移后，服务将以不同的设置运行。",
  "service-file-differs.missing": "{nodes} 上缺少 {id} 的文件 {file}",
  "service-file-differs.more": "另有 {more} 个文件不一致",
  "service-file-differs.newest": "{what}；最新的副本在 {newest} 上",
  "service-file-differs.next":
    "如果差异是有意的，请运行 '{acknowledge}'。否则，请在文件正确的节点上运行：",
  "service-file-differs.personal": "{id} 的文件 {file} 只在各节点自己的名称或地址上有差异",
  "service-file-differs.personal-effect": "'muster sync' 不会改动它，因此请在每个节点上分别修改。",
  "service-file-differs.personal-next": "如果这是有意的，请运行 '{acknowledge}'。",
  "service-file-differs.removed": "{what}，最近一次改动是在那里删除了它",
  "service-file-differs.text": "{id} 的文件 {file} 在 {nodes} 上与在 {others} 上不一致",
  "service-file-differs.unused": "{what}，但 {id} 运行在 {nodes} 上",
  "settings-not-compared.effect": "节点之间的差异不会被发现，'muster sync' 也不会复制它们。",
  "settings-not-compared.many": "{id} 的设置超过 {most} 个文件，因此未作比较",
  "settings-not-compared.next":
    "请用其他方法使它们保持一致，或把它们放到该服务的存储上；见 'muster help own-application'。",
  "settings-not-compared.text":
    "{id} 的这些设置过大、无法读取或不属于任何服务，因此未作比较：{paths}",
  "settings-not-synced.effect": "该节点恢复后，会以旧的设置运行该服务。",
  "settings-not-synced.next": "待它恢复后，请在文件正确的节点上运行：",
  "settings-not-synced.text": "上次同步 {name} 的设置时未能到达 {nodes}",
  "settings-untried.effect": "没有任何证据表明故障转移到这样的节点能够成功。",
  "settings-untried.next": "演练会在每个节点上启动该服务，这会使服务中断：",
  "settings-untried.text": "{name} 在 {nodes} 上未经试验：它从未用当前的设置在那里启动或测试过",
};
