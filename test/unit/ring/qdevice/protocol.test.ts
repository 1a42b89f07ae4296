import { expect, test } from "bun:test";
import {
  encodeMessage,
  type Message,
  MessageReader,
} from "../../../../internal/ring/qdevice/mod.ts";

const ring = { rep: 1, seq: 9 };
const nodes = [{ nodeId: 1 }, { nodeId: 2 }];
const NODES = "001100080009000400000001 001100080009000400000002";
const RING = "000d000c000000010000000000000009";

function read(hex: string) {
  const reader = new MessageReader();
  reader.add(Buffer.from(hex.replaceAll(" ", ""), "hex"));
  return reader.next();
}

// As corosync-qdevice 3.0.3 and its qnetd send them.
test.each<[Message, string]>([
  [
    { type: "preinit", seq: 1, clusterName: "qclus" },
    "000000000011 0000000400000001 0001000571636c7573",
  ],
  [
    { type: "preinit-reply", seq: 1, tls: "on", certificateRequired: true },
    "000100000012 0000000400000001 0002000101 0003000101",
  ],
  [{ type: "set-option", seq: 3, keepActive: true }, "00060000000d 0000000400000003 0017000101"],
  [
    { type: "node-list", seq: 5, list: "membership", ring, nodes },
    `000a00000035 0000000400000005 0012000102 ${RING} ${NODES}`,
  ],
  [
    { type: "vote-info", seq: 1, vote: "ack", ring },
    `000e0000001d 0000000400000001 0013000101 ${RING}`,
  ],
])("%j", (message, hex) => {
  expect(encodeMessage(message).toHex()).toBe(hex.replaceAll(" ", ""));
  expect(read(hex)).toEqual({ ok: true, value: message });
  expect(read(hex.slice(0, -2))).toBeNull();
});

test("an unknown option is skipped", () => {
  expect(read("000800000005 0063000101")).toEqual({ ok: true, value: { type: "echo" } });
});

test.each([
  ["006300000000", "unknown message"],
  ["000800008000", "the message is too long"],
  ["000800000005 0000000401", "the message cannot be decoded"],
  ["000e00000005 0013000109", "the message cannot be decoded"],
  ["000a00000004 00110000", "the message cannot be decoded"],
])("%s: %s", (hex, error) => {
  expect<unknown>(read(hex)).toEqual({ ok: false, error });
});
