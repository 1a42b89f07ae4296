/** A cluster that takes one sequence after the other, and is built anew when one has spoilt it. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Overview } from "../../../internal/reports/status/mod.ts";
import { ensure } from "../harness/checks.ts";
import { LAB_DIR, STATE } from "../harness/machines.ts";
import { build } from "./build.ts";
import type { Cluster } from "./clusters.ts";
import type { Story } from "./judge/story.ts";
import { Play } from "./play.ts";
import { type Sequence, wordOf } from "./sequences.ts";
import { placeOf } from "./targets.ts";
import { Watch } from "./watch.ts";
import { forgetFailures, makeWhole } from "./whole.ts";
import { nowS, World } from "./world.ts";

export class Session implements Disposable {
  /** The log of all sequences, and the evidence of those that have failed. */
  readonly folder: string;
  readonly #cluster: Cluster;
  #started = new DisposableStack();
  #built: { world: World; watch: Watch; play: Play } | undefined;

  constructor(cluster: Cluster) {
    const time = new Date().toISOString().replace(/\D/g, "").slice(0, 14);
    this.folder = join(LAB_DIR, "results", `together-${cluster.name}-${time}`);
    this.#cluster = cluster;
    mkdirSync(this.folder, { recursive: true });
  }

  /** `wanted` are the nodes of services, as in `site=node2`. The result has those at the beginning in the same form. */
  async take(sequence: Sequence, wanted: string[]): Promise<{ story: Story; places: string[] }> {
    let before = await this.#whole().catch(() => undefined);
    if (before === undefined) {
      await this.#build();
      before = await this.#whole();
    }
    const { world, play } = this.#built!;
    for (const service of world.services) {
      const node = wanted.find((each) => each.startsWith(`${service.name}=`))?.split("=")[1];
      if (node === undefined || node === placeOf(service, before)) continue;
      await world.must(world.desk(), `muster move ${service.id} ${node} --yes`);
      before = await this.#whole();
    }
    const places = world.services.map((each) => `${each.name}=${placeOf(each, before!)}`);
    world.tell(`===== ${wordOf(sequence)}, with ${places}`);
    const story = await play.play(sequence, before);
    if (story.lacks.length > 0) this.#built = undefined;
    return { story, places };
  }

  /** Keeps the story, and the nodes' own records, from which `muster incident` can tell it again. */
  async keep(name: string, story: Story): Promise<string> {
    const folder = join(this.folder, name);
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, "story.json"), JSON.stringify(story));
    const pack = `cd "$0" && tar -czf "$1/nodes.tar.gz" node*/root/var/{log/{pacemaker,corosync,cluster},lib/{pacemaker,muster}}`;
    await Bun.spawn(["bash", "-c", pack, STATE, folder], { stderr: "ignore" }).exited;
    return folder;
  }

  [Symbol.dispose](): void {
    this.#started.dispose();
  }

  async #build(): Promise<void> {
    this.#started.dispose();
    this.#started = new DisposableStack();
    const world = new World(this.#cluster, join(this.folder, "story.log"));
    await build(world, this.#started);
    const watch = this.#started.use(new Watch(world));
    this.#built = { world, watch, play: new Play(world, watch) };
  }

  async #whole(): Promise<Overview> {
    ensure(this.#built !== undefined, "no cluster has been built");
    const { world, watch } = this.#built;
    const last = watch.latest(0);
    if (last !== undefined) await forgetFailures(world, last);
    const sinceS = nowS();
    const lacks = await makeWhole(world, watch);
    ensure(lacks.length === 0, `the cluster lacks ${lacks.join(", ")}; see ${this.folder}`);
    return watch.latest(sinceS)!;
  }
}
