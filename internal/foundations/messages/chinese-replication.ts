import type { ENGLISH_REPLICATION } from "./english-replication.ts";

export const CHINESE_REPLICATION: Record<keyof typeof ENGLISH_REPLICATION, string> = {
  "replica.on": "{node}：{what}",
  "replica.next":
    "只要没有磁盘已满或链路过慢之类的阻碍，备库会自行追上。在此之前，计划内的操作会等待。",
  "replica.next-broken":
    "请排除原因。如果数据已损坏，'pcs node attribute {node} {order}' 会将其移到一旁并重新复制。",
  "redis-promotes-stale.text": "集群重启后，{id} 不会等待它的上一个主库",
  "redis-promotes-stale.effect": "断电后，曾经关机的副本可能被提升，随后清空其他较新的副本。",
  "redis-promotes-stale.next":
    "请设置 wait_last_known_master。这会重启 Redis；此后若发生断电，必须等上一个主库恢复。",
  "redis-restarts-in-place.text": "{id} 的主库崩溃后会在同一节点上重启",
  "redis-restarts-in-place.effect": "它会带着最后保存的数据恢复，而副本会丢弃各自较新的数据。",
  "redis-restarts-in-place.next": "请让副本在第一次故障时就接管。",
  "redis-stores-nothing.text": "{id} 不在磁盘上保存任何数据",
  "redis-stores-nothing.effect": "所有节点停止或断电后，它会以空数据启动，其副本也随之清空。",
  "redis-stores-nothing.next":
    "请先在每个节点上运行 'redis-cli config set appendonly yes'，然后再把该设置写入配置文件；只改文件会使它以空数据启动。如果它只是缓存，请确认此发现。",
  "redis-stores-seldom.text": "{id} 只在磁盘上保存快照",
  "redis-stores-seldom.effect": "所有节点断电时，上次快照之后的写入会丢失，默认最多一小时。",
  "redis-stores-seldom.next":
    "请先在每个节点上运行 'redis-cli config set appendonly yes'，然后再把该设置写入配置文件；只改文件会使它以空数据启动。",
  "commits-wait.text": "{subject} 不接受写入，因为没有已连接的备库",
  "commits-wait.next":
    "只要有一个备库开始复制，写入就会继续。请检查是否有备库在运行，以及它能否连接主库的端口。如果设置了 synchronous=when-possible，所有失联节点都被隔离后，写入也会继续。",
  "commits-wait.alone":
    "没有其他节点了。以下命令让它单独提交，新的写入将只存在于本机。其他节点恢复后，请重新设置 synchronous=true。",
  "commits-wait.unmanaged":
    "数据库处于维护或非托管状态时，集群既不会启动备库，也不会让主库单独继续。请结束该状态，例如用 'muster unmaintenance'。",
  "commits-wait.after-failure":
    "数据库会继续运行，但它的提交会一直等待备库。请再增加一个备库，或设置 synchronous=when-possible；参见 'muster help database'。如果这是有意的，请确认此发现。",
  "commits.waiting": "{node} 上的 {resource} 没有备库，因此其提交处于等待状态",
  "commits.alone": "{node} 上的 {resource} 在没有备库的情况下继续运行",
  "commits.served": "{node} 上的 {resource} 又有了备库",
  "replica.slots": "还没有复制槽 {slots} 的可用副本",
  "replica.next-slots":
    "故障转移到该节点会丢失复制槽。复制槽的消费者继续读取后，副本很快就可用，因此请检查消费者是否在运行，以及所有节点的 wal_level 是否为 logical。在此之前，计划内的操作会等待。",
  "database-refuses.text": "{subject} 的一个数据库服务正在运行，但不回答集群的查询",
  "database-refuses.next":
    "在此期间不会测量其备库，故障转移也可能不会发生。系统用户必须能通过本地套接字连接数据库 postgres。",
  "database-mistake.text": "{subject} 的配置有错误",
  "database-mistake.next": "请更正该行。正在运行的数据库不受影响，但停止后将无法再启动。",
  "database-listens-on.text": "{subject} 的某个数据库服务没有监听浮动地址",
  "database-listens-on.next":
    "它只监听启动时已有的地址，因此客户端在浮动地址上会被拒绝。请从配置中删除 listen_addresses 或将其设为 '*'，然后对该数据库运行 'muster restart'。",
  "database-not-synchronous.text": "{subject} 的一项配置覆盖了同步模式，因此故障转移可能丢失提交",
  "database-not-synchronous.next":
    "请从 postgresql.conf 中或用 ALTER SYSTEM RESET 删除该配置，然后重新加载。如果提交不应等待备库，请改为在资源上设置 synchronous=false。如果设置了 synchronous=when-possible，在完成其中一项之前，不会有备库接管。",
  "database-needs-restart.text": "{subject} 已更改的配置需要重启才能生效",
  "database-needs-restart.next":
    "对该数据库运行 'muster restart' 即可使其生效，其间只切换一次主库。",
  "database-old-program.text": "{subject} 的数据库服务仍在运行已被替换的程序",
  "database-old-program.next":
    "PostgreSQL 的更新要重启后才生效。对该数据库运行 'muster restart' 即可，其间只切换一次主库。",
  "database-lacks-programs.text": "{subject} 的某个节点缺少 PostgreSQL 的程序",
  "database-lacks-programs.next":
    "请安装该软件包，无需重启。缺少 pg_waldump 时，停止数据库会清空不记录日志的表；缺少其他程序时，备库可能无法重新加入。",
  "database-limit-raised.text": "{subject} 运行时的上限高于其配置值",
  "database-limit-raised.next":
    "数据库服务会沿用上一个主库的上限。要降低上限，请停止并重新启动整个数据库；参见 'muster help database'。如果只是各节点的文件不同，请将其改为一致。",
  "database-disk-fills.text": "{subject} 的一块磁盘即将写满",
  "database-disk-fills.next":
    "请腾出空间或扩大文件系统。磁盘写满后，写入会失败，或数据库服务会退出。切勿删除 pg_wal 中的文件。",
  "database-disk-fills.switch":
    "请腾出空间，但切勿删除 pg_wal 中的文件。磁盘写满后，写入会失败，或数据库服务会退出。{node} 目前空间更多，此命令会使其成为主库。",
  "database-disk-full.text": "{subject} 主库的一块磁盘已满，无法再存入数据",
  "database-disk-full.next": "请腾出空间或扩大文件系统。切勿删除 pg_wal 中的文件。",
  "database-alone.text": "{subject} 的主库正在没有备库的情况下提交",
  "database-alone.next": "在备库追上之前，只有该节点拥有新的提交，因此其他节点不会自行接管。",
  "database-slots-stay.text": "{subject} 的一些复制槽在切换或故障转移时会留在原节点",
  "database-slots-stay.next":
    "从 PostgreSQL 17 起，带 failover 选项的逻辑复制槽会跟随主库。其他复制槽必须在新主库上重新创建；参见 'muster help database'。",
  "database-archive-fails.text": "{subject} 无法归档其日志",
  "database-archive-fails.next":
    "PostgreSQL 的日志说明了 archive_command 对该文件失败的原因。在修复之前，任何恢复都无法越过该文件，而且日志会占满磁盘。",
  "database-displaced.text": "{subject} 在集群之外被更改过的数据已被移到一旁",
  "database-displaced.next":
    "由于提交在等待备库，该节点已复制主库的数据。请从该文件夹中保存所需内容，然后将其删除或移走；参见 'muster help database'。",
  "database-slots-lost.text": "{subject} 的新主库缺少原主库的复制槽",
  "database-slots-lost.next":
    "该节点当时还没有可用的副本。请重新创建该复制槽，并让其消费者重新复制数据，因为它已错过一些更改。如果不再需要该复制槽，请确认此发现。",
  "database-slots-unused.text": "{subject} 有无人读取的复制槽，其日志正在占满磁盘",
  "database-slots-unused.next":
    "请启动该复制槽的消费者。如果它已转到其他节点或不再存在，请在该节点上用 pg_drop_replication_slot 删除该复制槽。",
  "replica.behind-on": "{subject} 在 {nodes} 上的副本未同步",
  "rejoining.text": "{subject} 正在 {nodes} 上重新加入",
  "rejoining.next":
    "它正在获取缺失的提交，其间由其他节点提供服务。如果持续不结束，请查看该节点上 MariaDB 的日志。",
  "bootstrap-waits.text": "{subject} 正在等待 {nodes}，那里可能有最新的提交",
  "bootstrap-waits.next":
    "请恢复 {nodes}。如果无法恢复，'{order}' 会从现有数据最新的 {node} 启动 {subject}。最后的提交可能因此丢失；参见 'muster help galera'。",
  "replica.lag": "落后 {mebibytes} MiB",
  "replica.late": "落后数秒",
  "replica.starting": "数据库服务正在启动",
  "replica.connecting": "正在连接主库",
  "replica.disconnected": "未连接到主库",
  "replica.stalled": "它没有进展，因此将依次被重启、改用归档、重新复制",
  "replica.rewinding": "正在回退",
  "replica.copying": "正在复制数据库，已完成 {percent}%",
  "replica.failing": "出错（{task}）后仍在重试：{error}",
  "replica.no-primary": "正在等待主库",
  "replica.waits": "正在等待您的决定",
  "replica-waits.diverged": "{node} 上有 {subject} 的 {commits} 个提交是主库所没有的",
  "replica-waits.uncounted": "{node} 上可能有 {subject} 的提交是主库所没有的",
  "replica-waits.foreign": "{node} 上的数据库不是 {subject} 的数据库",
  "replica-waits.text": "{subject} 的一个备库正在等待您的决定",
  "replica-waits.next":
    "该节点的数据库可以读取，请先保存所需数据。随后此命令会用主库的数据替换它的数据；参见 'muster help database'。",
  "promotion-waits.text": "{subject} 正在等待所有节点报告各自的数据",
  "promotion-waits.needed": "{subject} 正在等待 {needed}，那里可能有在场节点都没有的提交",
  "promotion-waits.engine": "{subject} 正在等待集群在 {node} 上启动",
  "promotion-waits.start": "{node} 上只有 Corosync 在运行。请启动其余部分。",
  "promotion-waits.either": "{first} 或 {second}",
  "promotion-waits.several": "{subject} 的各节点上是不同的数据库",
  "promotion-waits.next":
    "请在未运行它的节点上启动它。如果它不应在所有节点上运行，请禁止它在其余节点上运行，并设置 clone-max。",
  "promotion-waits.missing": "没有节点拥有 {subject} 上次使用的数据库",
  "promotion-waits.force":
    "请恢复缺席的节点。如果它已无法恢复，'pcs node attribute {node} {order}' 会提升 {node}，并丢失这些提交。",
  "promotion-waits.succeed":
    "请恢复缺席的节点。如果它已无法恢复，'{order}' 会提升 {node}，并丢失这些写入。",
  "promotion-waits.pick":
    "请恢复缺席的节点。如果它已无法恢复，请用 '{order}' 提升数据最新的节点。它的副本随后会覆盖其他所有副本。",
  "promotion-waits.choose":
    "请检查数据是否已挂载，然后用 'pcs node attribute NODE {order}' 选择要使用哪个节点的数据库。",
};
