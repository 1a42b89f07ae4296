/** libknet's statistics, under its names. */
import type { CmapValue } from "../../../foundations/corosync-conf/mod.ts";
import { KnetType } from "../../../ring/wire/mod.ts";

const KINDS = ["data", "ping", "pong", "pmtu"] as const;
type Kind = (typeof KINDS)[number];

function kindOf(type: number | null): Kind {
  if (type === KnetType.data) return "data";
  if (type === KnetType.ping) return "ping";
  return type === KnetType.pong ? "pong" : "pmtu";
}

const zeros = (): Record<Kind, number> => ({ data: 0, ping: 0, pong: 0, pmtu: 0 });
const sum = (counts: Record<Kind, number>): number =>
  KINDS.reduce((all, kind) => all + counts[kind], 0);

export function typed(
  type: CmapValue["type"],
  values: Record<string, number>,
): [string, CmapValue][] {
  return Object.entries(values).map(([key, value]) => [key, { type, value }]);
}

/** The counters of the whole transport, before any packet. */
export const NO_TRAFFIC = {
  rx_crypt_packets: 0,
  rx_compressed_packets: 0,
  rx_compressed_original_bytes: 0,
  rx_compressed_size_bytes: 0,
  tx_crypt_packets: 0,
  tx_compressed_packets: 0,
  tx_compressed_original_bytes: 0,
  tx_compressed_size_bytes: 0,
  tx_uncompressed_packets: 0,
};

/** Of the way to one node over one link. */
export class PathStats {
  readonly #tx = { packets: zeros(), bytes: zeros(), errors: zeros() };
  readonly #rx = { packets: zeros(), bytes: zeros() };
  readonly #latency = { latency_min: 0, latency_max: 0, latency_samples: 0 };

  sent(type: number | null, bytes: number, taken = true): void {
    const kind = kindOf(type);
    this.#tx.packets[kind] += 1;
    this.#tx.bytes[kind] += bytes;
    if (!taken) this.#tx.errors[kind] += 1;
  }

  received(type: number, bytes: number): void {
    const kind = kindOf(type);
    this.#rx.packets[kind] += 1;
    this.#rx.bytes[kind] += bytes;
  }

  measured(latencyMs: number): void {
    const [seen, us] = [this.#latency, Math.round(latencyMs * 1000)];
    seen.latency_min = seen.latency_samples === 0 ? us : Math.min(seen.latency_min, us);
    seen.latency_max = Math.max(seen.latency_max, us);
    seen.latency_samples += 1;
  }

  /** No datagram is ever tried again here: totem repeats what is lost. */
  *entries(): Generator<[string, CmapValue]> {
    yield* typed("u32", this.#latency);
    yield* typed("u64", { tx_total_errors: sum(this.#tx.errors), rx_total_retries: 0 });
    for (const kind of KINDS) {
      yield* typed("u32", {
        [`tx_${kind}_errors`]: this.#tx.errors[kind],
        [`tx_${kind}_retries`]: 0,
      });
    }
    for (const [way, counts] of Object.entries({ tx: this.#tx, rx: this.#rx })) {
      for (const unit of ["packets", "bytes"] as const) {
        for (const [kind, value] of typed("u64", { ...counts[unit], total: sum(counts[unit]) })) {
          yield [`${way}_${kind}_${unit}`, value];
        }
      }
    }
  }
}
