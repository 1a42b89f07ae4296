import type { ENGLISH_WORK } from "./english-work.ts";

export const CHINESE_WORK: Record<keyof typeof ENGLISH_WORK, string> = {
  "work.busy": "集群仍在启动或停止资源",
  "work.detail": "{what}（{detail}）",
  "work.fencing-off": "隔离已关闭；设置方法见 'muster help install'",
  "work.finding": "{what}。请修复或确认问题 {id}；见 'muster check'",
  "work.job": "'muster {kind}' 正在运行，或刚刚被终止",
  "work.last-replica":
    "没有 {node}，{resource} 将没有副本，其写入可能因此停顿。请先恢复它在 {away} 上的实例",
  "work.maintenance": "{node} 处于维护状态，因此其资源无法迁移",
  "work.needed": "集群无法承受失去 {node}。{why}",
  "work.needed-while": "缺少 {absent} 时，集群无法承受失去 {node}。{why}",
  "work.no-device": "没有隔离设备能隔离 {node}；见 'pcs stonith config'",
  "work.no-place": "没有 {node}，将没有节点运行 {lost}（--allow-down 可接受这一点）",
  "work.not-online": "{node} 不在线：其状态为 '{state}'",
  "work.own-fencing": "节点无法观察对自身的隔离；请在另一个节点上运行此命令",
  "work.ring-unknown": "无法读取此节点的票数和链路",
  "work.rolling": "滚动重启尚未结束，当前轮到 {node}；见 'muster rolling status'",
  "work.standby": "{node} 处于待机状态",
  "work.state": "{what}；见 'muster status'",
  "work.no-replica-left": "之后 {resource} 将没有副本，其写入可能因此停顿",
  "work.stops-beside-stale":
    "{resource} 在 {node} 上的副本未同步，下次启动时可能被提升，从而丢失数据",
  "work.unmeasured": "muster 无法判断 {resource} 在 {node} 上的副本是否拥有全部数据",
  "work.takes-down": "之后将没有节点运行 {lost}",
  "work.unchecked": "检查不完整，因此以上一次的结果为准：{what}",
  "work.not-healthy": "{resource} 在 {node} 上尚未通过检查：{why}",
  "work.watching": "{resource} 刚刚在 {node} 上启动",
};
