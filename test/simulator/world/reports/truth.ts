/** The outages that really happened, and the times at which something was really wrong. All in true time. */
import type { SimulatedCluster } from "../cluster.ts";
import { SINGLE } from "../configuration.ts";
import type { Deed } from "../world.ts";

/** The commands of scripts that an administrator gives. All others inject a fault. */
const ORDERS =
  /^(standby|maintenance|cleanup|ban|meta|option|parameter|set-property|push-configuration|modify|delete|refresh|remove|erase|services|stop-cluster|shut-down|during)\b/;
/** The consequences of a fault, such as a timeout, can come this long after its end. */
const AFTERMATH_MS = 120_000;
const RELAPSE_MS = 2_000;

export interface RealOutage {
  resource: string;
  node: string;
  /** `placement`: the cluster stopped a healthy service, for an order or to move it. */
  cause: "power" | "failure" | "quorum" | "placement";
  /** For a service that died: when a monitor first found that, and null until then. */
  fromMs: number | null;
  toMs: number | null;
}

export class Truth {
  readonly outages: RealOutage[] = [];
  /** When a fault or an order last began or ended. */
  changedMs = 0;
  readonly #cluster: SimulatedCluster;
  readonly #running = new Map<string, { node: string; lives: number }>();
  readonly #open = new Map<string, RealOutage>();
  readonly #last = new Map<string, RealOutage>();
  readonly #failed = new Set<string>();
  readonly #stops = new Map<string, Pick<RealOutage, "cause" | "fromMs">>();
  readonly #troubles: { fromMs: number; toMs: number }[] = [];

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
    cluster.world.listeners.push((deed) => this.#see(deed));
    cluster.onFenced.push(() => this.#trouble(0));
    cluster.onReset.push(() => this.#trouble(0));
    cluster.onNote.push((who, text) => {
      if (who !== "-" || !/^ *\S+ - +(fault|mended) /.test(cluster.log.at(-1)!)) return;
      const forMs = Number(/ for (\d+)$/.exec(text)?.[1] ?? 0);
      this.changedMs = Math.max(this.changedMs, cluster.queue.nowMs + forMs);
      if (!ORDERS.test(text)) this.#trouble(forMs);
    });
  }

  wasTroubled(atMs: number, slackMs: number): boolean {
    return this.#troubles.some(
      ({ fromMs, toMs }) => atMs >= fromMs - slackMs && atMs <= toMs + AFTERMATH_MS,
    );
  }

  #trouble(forMs: number): void {
    const { nowMs } = this.#cluster.queue;
    this.#troubles.push({ fromMs: nowMs, toMs: nowMs + forMs });
  }

  #see({ resource, node, action, rc, atMs, meta }: Deed): void {
    if (action === "monitor") {
      if (rc === null || rc === 0 || rc === 8 || rc < -1) return;
      this.look();
      const open = this.#open.get(resource);
      const isRecurring = Number(meta("interval")) > 0;
      if (open?.node === node && open.fromMs === null) {
        this.#trouble(0);
        if (isRecurring) open.fromMs = atMs;
      }
      if (isRecurring) this.#failed.add(`${node}/${resource}`);
    } else if (rc !== null) {
      this.look();
      this.#stops.delete(resource);
      this.#failed.delete(`${node}/${resource}`);
    } else if (action === "stop")
      this.#stops.set(resource, { cause: this.#whyStopped(node, resource), fromMs: atMs });
    else if (action === "migrate_to")
      this.#stops.set(resource, { cause: "placement", fromMs: null });
  }

  #whyStopped(node: string, resource: string): RealOutage["cause"] {
    if (this.#failed.has(`${node}/${resource}`)) return "failure";
    const { engine } = this.#cluster.machine(node);
    if (engine?.quorum?.quorate !== false || engine.stopping) return "placement";
    this.#trouble(0);
    return "quorum";
  }

  look(): void {
    const { world, queue } = this.#cluster;
    for (const resource of SINGLE) {
      const [node] = world.where(resource);
      const was = this.#running.get(resource);
      if (node !== undefined) {
        const open = this.#open.get(resource);
        if (open !== undefined) open.toMs = queue.nowMs;
        if (open !== undefined && open.cause !== "placement") this.#trouble(0);
        this.#open.delete(resource);
        this.#running.set(resource, { node, lives: this.#cluster.machine(node).lives });
      } else if (was !== undefined) {
        const { lives, offMs } = this.#cluster.machine(was.node);
        const how =
          lives > was.lives
            ? { cause: "power" as const, fromMs: offMs }
            : (this.#stops.get(resource) ?? { cause: "failure" as const, fromMs: null });
        const outage = { resource, node: was.node, ...how, toMs: null };
        // A service that fails again at once would count hundreds of times.
        const last = this.#last.get(resource);
        if (
          last?.cause !== "failure" ||
          how.cause !== "failure" ||
          queue.nowMs - last.toMs! > RELAPSE_MS
        )
          this.outages.push(outage);
        this.#last.set(resource, outage);
        this.#open.set(resource, outage);
        this.#running.delete(resource);
        this.#stops.delete(resource);
      }
    }
  }
}
