/** The services of the library server on a ring that is made up. */
import { handle } from "../../internal/host/corosync-ipc/service.ts";
import { Services } from "../../internal/host/corosync-ipc/services.ts";
import type { LibraryService } from "../../internal/host/ring-daemon/mod.ts";

const ANSWERS: Record<string, unknown> = {
  groups: [{ nodeId: 1, pid: 7, group: "g" }],
  cmap: [
    { key: "my.number", type: "u32", value: 7 },
    { key: "totem.key", type: "str", value: "secret" },
  ],
  quorum: { names: { 1: { addresses: ["fd00::1"] } } },
  status: { transport: "knet", nodes: [{ nodeId: 1 }], links: [] },
};

export function libraryServices() {
  /** What the ring was told, asked and given to send. */
  const told: unknown[] = [];
  const timers: (() => void)[] = [];
  const ring = {
    nodeId: 1,
    order: (order: unknown) => told.push(order),
    multicast: (head: Uint8Array, payload: Uint8Array) => told.push(Buffer.concat([head, payload])),
    async ask(op: string, request: object) {
      if (!(op in ANSWERS)) told.push({ op, ...request });
      return { ok: true, value: ANSWERS[op] ?? null };
    },
  };
  const timer = (_: number, callback: () => void) => {
    timers.push(callback);
    return () => {};
  };
  const services = new Services(ring as never, { monotonicMs: () => 0, wallMs: () => 0, timer });
  const open = (service: string, right: "read" | "manage" = "manage") => {
    const events: Buffer[] = [];
    const session = services[service as LibraryService].open({
      right,
      event: (e) => events.push(Buffer.from(e)),
    });
    const call = async (request: Buffer) => handle(session, request);
    const code = async (request: Buffer) => (await call(request))!.readUInt32LE(16);
    return { events, call, code, close: () => session.closed() };
  };
  return { services, told, timers, open };
}
