/** Folders that stand for the disks of two nodes, each with a stored CIB that has the unit `shop`. */
import * as fs from "node:fs";
import { dirname, join } from "node:path";
import { serviceNamed } from "../../../../internal/foundations/cib/mod.ts";
import { printXml } from "../../../../internal/foundations/xml/mod.ts";
import { reportSettings } from "../../../../internal/operations/settings/mod.ts";
import {
  changesOn,
  listingOf,
  ownSettings,
  receive,
  signed,
} from "../../../../internal/operations/sync/mod.ts";
import { clusterOf, planFor } from "../../../../internal/reports/check/mod.ts";
import type { Acknowledged, SyncStep } from "../../../../internal/reports/settings/mod.ts";
import { paperCluster, TIME } from "../../../harness/paper-cluster.ts";
import { typed, unitResource } from "../check/cases.ts";

/** By path: a file's content, `-> TARGET` for a link, or null to remove it. */
export type Tree = Record<string, string | null>;

let seconds = 1_700_000_000;

export class Machine {
  readonly name: string;
  readonly root: string;
  readonly cib;
  /** How far its clock is ahead. */
  skewS = 0;

  constructor(name: string, root: string, tree: Tree, meta = "") {
    this.name = name;
    this.root = root;
    const mount = typed("data", "Filesystem", "device=/dev/sdb directory=/srv/data");
    this.cib = paperCluster({ resources: unitResource("shop", meta) + mount });
    this.edit({
      "/var/lib/pacemaker/cib/cib.xml": printXml(this.cib),
      "/etc/corosync/authkey": "key",
      ...tree,
    });
  }

  at(path: string): string {
    return join(this.root, path);
  }

  /** Each call is a second later than the one before, on any machine. */
  edit(tree: Tree): void {
    seconds += 1;
    const now = seconds + this.skewS;
    for (const [path, text] of Object.entries(tree)) {
      const file = this.at(path);
      fs.mkdirSync(dirname(file), { recursive: true });
      fs.rmSync(file, { force: true, recursive: true });
      if (text?.startsWith("-> ")) fs.symlinkSync(text.slice(3), file);
      else if (text !== null) fs.writeFileSync(file, text, { mode: 0o644 });
      if (text !== null) fs.lutimesSync(file, now, now);
      fs.utimesSync(dirname(file), now, now);
    }
  }

  /** All but what the cluster has itself. */
  tree(folder = ""): Tree {
    const all: Tree = {};
    for (const entry of fs.readdirSync(this.at(folder), { withFileTypes: true })) {
      const path = `${folder}/${entry.name}`;
      if (/^\/(run|etc\/corosync|var\/lib\/(pacemaker|muster))$/.test(path)) continue;
      if (entry.isDirectory()) Object.assign(all, this.tree(path));
      else if (entry.isSymbolicLink()) all[path] = `-> ${fs.readlinkSync(this.at(path))}`;
      else all[path] = fs.readFileSync(this.at(path), "utf8");
    }
    return all;
  }

  async as<T>(work: () => T): Promise<Awaited<T>> {
    const before = process.env["MUSTER_ROOT"];
    process.env["MUSTER_ROOT"] = this.root;
    try {
      return await work();
    } finally {
      if (before === undefined) delete process.env["MUSTER_ROOT"];
      else process.env["MUSTER_ROOT"] = before;
    }
  }

  settings() {
    const cluster = clusterOf({ cib: this.cib, conf: null, options: TIME });
    return this.as(() => ownSettings(cluster, serviceNamed(this.cib, "shop")!, this.name));
  }

  /** What it tells the check. */
  report() {
    const { working } = clusterOf({ cib: this.cib, conf: null, options: TIME });
    const { settings } = planFor(working, this.name);
    return this.as(() => reportSettings(settings, Promise.resolve(new Map()), 600_000));
  }

  request(step: SyncStep) {
    return this.as(() => signed({ node: this.name, service: "shop", ...step }));
  }

  async ask(step: SyncStep) {
    const request = await this.request(step);
    return this.as(() => receive(request));
  }

  async asSender() {
    const own = await this.settings();
    return {
      node: this.name,
      own,
      listing: await this.as(() => listingOf(own, "shop", this.name)),
    };
  }

  async changesOn(other: Machine, acknowledged: Acknowledged = new Map()) {
    const sender = await this.asSender();
    const found = await this.as(() => changesOn(sender, acknowledged, (step) => other.ask(step)));
    if (!found.ok) throw new Error(found.error);
    return found.value;
  }

  /** As 0.7.0 does it, without a base, and without `keep`. */
  async sendTo(other: Machine): Promise<void> {
    const { offer } = await this.changesOn(other);
    const written = await other.ask({ step: "write", offer });
    if (!written.ok) throw new Error(written.error);
  }
}

export function pair(folder: string, tree: Tree, meta = ""): [Machine, Machine] {
  const root = fs.mkdtempSync(`${folder}/pair-`);
  const [second, first] = [2, 1].map((n) => new Machine(`node${n}`, `${root}/${n}`, tree, meta));
  return [first!, second!];
}

export function trio(folder: string, tree: Tree): [Machine, Machine, Machine] {
  const root = fs.mkdtempSync(`${folder}/trio-`);
  const all = [3, 2, 1].map((n) => new Machine(`node${n}`, `${root}/${n}`, tree));
  return [all[2]!, all[1]!, all[0]!];
}
