import type { ENGLISH_REACH } from "./english-reach.ts";

export const CHINESE_REACH: Record<keyof typeof ENGLISH_REACH, string> = {
  "reach.no-route": "{node} 上的 {ip} 没有响应 {from}",
  "reach.silent": "{node} 上的 {ip} 在端口 {port} 上没有响应 {from}",
  "reach.refused": "{node} 上的 {ip} 在端口 {port} 上拒绝了 {from}",
  "reach.lost": "其他节点无法访问 {node} 上的 {resource}",
  "reach.doubted": "有一个节点无法访问 {node} 上的 {resource}，且没有其他节点可以尝试",
  "reach.reached": "{node} 上的 {resource} 已恢复可访问",
  "reach.ended": "不再尝试访问 {node} 上的 {resource}",
  "address-unreached.text": "{subject} 正在运行，但其他节点已无法访问它",
  "address-unreached.next":
    "客户端很可能也无法访问。请检查该节点的防火墙，以及网络把该地址路由到了哪里；参见 'muster help clouds'。'muster move' 可把服务移到其他节点。如果只是节点被拒之门外，请为该地址设置元属性 reach-port=none。",
  "address-doubted.text": "{subject} 正在运行，但唯一能尝试的节点已无法访问它",
  "address-doubted.next":
    "两个节点中的任何一个都可能有故障，因此请从客户端尝试该地址。请检查两个节点的网络和防火墙，以及网络把该地址路由到了哪里；参见 'muster help clouds'。",
  "address-unproven.text": "其他节点从未访问到某些地址背后的服务",
  "address-unproven.next":
    "可能是防火墙只允许客户端访问、网络把该地址路由到了别处，或服务没有在该地址上监听。请从客户端尝试。地址的元属性 reach-port=PORT 可指定其他 TCP 端口。如果一切符合预期，请确认此提示。",
  "provider-fails.text": "{subject} 的程序未能告知服务商地址所在的位置",
  "provider-fails.code": "其最近一次退出码为 {code}",
  "provider-fails.next":
    "它会自动重试。在此期间，服务商可能把客户端送往其他节点。其输出会说明原因；退出码 124 表示它已运行了两分钟。",
  "fence-device-dies-with-node.text": "如果 {nodes} 与其唯一的隔离设备同时故障，则不会发生故障转移",
  "fence-device-dies-with-node.effect":
    "服务器的管理板会随服务器一起断电，虚拟机会随宿主机一起停止。此时没有任何设备能确认该节点已关闭。",
  "fence-device-dies-with-node.next":
    "如果有三票，请在该设备之后启用看门狗；参见 'muster help clouds'。否则请添加第二个设备，例如可远程控制的电源插座。如果接受此风险，请确认此提示。",
  "work.unreached": "{resource} 已无法访问：{why}",
  "work.trying": "尚无其他节点尝试过 {resource}",
};
