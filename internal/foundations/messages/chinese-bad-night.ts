import type { ENGLISH_BAD_NIGHT } from "./english-bad-night.ts";

export const CHINESE_BAD_NIGHT: Record<keyof typeof ENGLISH_BAD_NIGHT, string> = {
  "address-changed.text": "{subject} 已没有 corosync.conf 给它的地址",
  "address-changed.next": "请把地址还给这台机器，或把节点移到新地址。",
  "address-changed.move":
    "请把地址还给这台机器。或者在有法定人数的节点上运行 '{command}'。如果所有机器都换了地址，请参见 'muster help bad-night'。",
  "alone.text": "{subject} 正在单独运行，并把其他节点视为已断电",
  "alone.next":
    "请在网络已连接的情况下逐台恢复它们。如果两台机器回来后联系不到本节点，服务可能重复运行。对于重装过的机器，请运行 'muster node restore NODE --start'。",
  "changes-discarded.text": "有配置更改被丢弃",
  "changes-discarded.next": "可用 'muster undo' 找回。",
  "changes-discarded.of": "只有 {nodes} 才有的配置更改已被丢弃",
  "changes-discarded.on":
    "要找回它们，请在 {node} 上运行此命令。它会先显示这些更改并询问。如果不需要，请运行 'muster check --acknowledge {id}'。",
  "no-quorum.unseen": "{subject} 没有法定人数：它看不到 {nodes}",
  "no-quorum.lost":
    "那些节点可能仍在运行服务。请恢复它们或它们的网络。如果它们已断电，此命令可以不带它们继续。",
  "node-reinstalled.text": "{node} 不认识本集群，可能已被重装",
  "node-reinstalled.effect": "它无法加入，因此也无法接管。",
  "node-reinstalled.next": "请重新把集群的文件和密钥交给它。",
  "promotion-withheld.text": "{subject} 未被提升，因为这份副本可能缺少写入",
  "promotion-withheld.next": "请恢复一个拥有最新数据的节点。",
  "promotion-withheld.order":
    "请恢复一个拥有最新数据的节点。如果它已永久丢失，'{order}' 会提升 {node} 上的副本。这份副本缺少的所有写入都会丢失。",
  "promotion-still-withheld.text": "{subject} 的一份副本仍被禁止提升",
  "promotion-still-withheld.on": "{subject} 在 {node} 上的副本仍被禁止提升",
  "promotion-still-withheld.next":
    "'muster node lost' 因该副本可能缺少写入而设置了禁令。副本追上之后请解除，否则故障转移无法转到那里。",
  "promotion-waits.alone":
    "请恢复一个缺失的节点。如果它们已永久丢失，'{order}' 会在缺少那些提交的情况下提升 {node}，并允许它在没有备库时提交。此后本节点的配置会胜过它们较新的配置。",
  "stopped.blank":
    "这台机器上没有集群。如果它是重装过的节点，请在另一个节点上运行 'muster node restore {subject} --start'。如果没有其他节点，请参见 'muster help bad-night'。要新建集群，请参见 'muster help install'。",
  "stopped.failed": "某个守护进程因此错误而结束。请消除其原因，再启动集群。",
};
