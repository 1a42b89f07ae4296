import { type ConfSection, lastValue } from "./tree.ts";

/** Outside these bounds a frame leaves no room for data, or cannot be cut into 255 datagrams. */
export const MTU_BOUNDS = { knet_mtu: [448, 65535], netmtu: [128, 65536] } as const;

/** 0 for the default, and in place of a size that would stop the ring. */
export function readMtu(root: ConfSection, option: keyof typeof MTU_BOUNDS): number {
  const [least, most] = MTU_BOUNDS[option];
  const bytes = Number(lastValue(root, "totem", option));
  return bytes >= least && bytes <= most ? bytes : 0;
}
