import type { LocalCommand, LocalRequest } from "../../../internal/engine/node/mod.ts";
import { printXml } from "../../../internal/foundations/xml/mod.ts";
import type { SimulatedCluster } from "./cluster.ts";
import type { Machine } from "./machine.ts";
import type { SeededRandom } from "./random.ts";

export type NodeMode = "standby" | "maintenance";

const RETRY_MS = 2_000;
const TRIES = 60;
/** How often to look whether the engine that was asked still lives. */
const PATIENCE_MS = 10_000;

/** Somebody who changes the configuration while things break, and remembers what was promised. */
export class Administrator {
  #cluster: SimulatedCluster;
  #random: SeededRandom;
  /** The newest wish for each place that is changed. */
  #wishes = new Map<string, { body: object; answered: boolean; again: () => void }>();
  /** For each place, the first change that a side without the last word has taken. */
  #unbinding = new Map<string, object>();
  #count = 0;
  /** The properties up to this number were requested before an erasure, however late their answer comes. */
  #erasedUpTo = 0;
  /** Names of properties whose change a quorate partition acknowledged. */
  readonly acknowledged: string[] = [];
  /** The file that {@link pushConfiguration} pushes. */
  resourcesXml: string | null = null;
  /** The `<configuration>` from which what was destroyed is made again; null: as it is by then. */
  backup: string | null = null;

  constructor(cluster: SimulatedCluster, random: SeededRandom) {
    this.#cluster = cluster;
    this.#random = random;
  }

  /** Writes a property that nobody else has; what is acknowledged must survive. */
  setProperty(): void {
    const number = ++this.#count;
    const name = `sim-${number}`;
    const input =
      `<crm_config><cluster_property_set id="sim"><nvpair id="${name}" name="${name}" ` +
      'value="1"/></cluster_property_set></crm_config>';
    const machine = this.#pick();
    if (machine === null) return;
    const body = { operation: "modify", scope: "crm_config", input, allowCreate: true } as const;
    this.#note(machine.name, `sets ${name}`);
    // A change that is made at once counts as of now, however long the disk holds up the answer.
    const madeAlone = machine.node!.synced && !this.#binding(machine);
    const losses = machine.engine?.quorumLosses;
    machine.request("cib", body, (answer) => {
      // One that has waited for the ring may have been made after a loss of quorum, and be answered after the return.
      const isSameSide = machine.engine?.quorumLosses === losses;
      const quorate = !madeAlone && isSameSide && this.#binding(machine);
      const word = answer.ok ? "acknowledged" : `refused: ${answer.error.message}`;
      this.#note(machine.name, `${name} ${word}${quorate ? "" : ", no quorum"}`);
      // A side without quorum may have to give up what it was told, as with the originals.
      if (answer.ok && quorate && number > this.#erasedUpTo) this.acknowledged.push(name);
    });
  }

  nodeMode(mode: NodeMode, name: string, nodeId: number, on: boolean): void {
    const input =
      `<node id="${nodeId}" uname="${name}"><instance_attributes id="nodes-${nodeId}">` +
      `<nvpair id="nodes-${nodeId}-${mode}" name="${mode}" value="${on ? "on" : "off"}"/>` +
      "</instance_attributes></node>";
    const body = { operation: "modify", scope: "nodes", input, allowCreate: true } as const;
    this.#insist("cib", body, `${mode} ${name} ${on ? "on" : "off"}`, `${mode} ${name}`);
  }

  /** Forgets failures and history of a resource on a node, as `pcs resource cleanup` does. */
  cleanup(resource: string, node: string): void {
    this.#cluster.onCleanup?.(resource, node);
    this.#cluster.machine(node).forgotMs = this.#cluster.queue.nowMs;
    this.#insist("attributeClearFailures", { resource, node }, `cleanup ${resource} on ${node}`);
    this.#insist("historyDelete", { resource, node }, `refresh ${resource} on ${node}`);
  }

  /** Has everything probed again, as `pcs resource refresh` does. */
  refresh(node: string): void {
    this.#cluster.machine(node).forgotMs = this.#cluster.queue.nowMs;
    this.#insist("reprobe", { node }, `refresh ${node}`);
  }

  /** Deletes a resource and its constraints without stopping it first; the result makes them again. */
  remove(resource: string): () => void {
    const names = ["rsc", "with-rsc", "first", "then"].map((name) => `@${name}="${resource}"`);
    const xpath = `//constraints/*[${names.join(" or ")}] | //resources/*[@id="${resource}"]`;
    return this.#destroy({ operation: "delete_all", xpath }, `remove ${resource}`);
  }

  /** `cibadmin --erase`; the result puts back what was there. */
  erase(): () => void {
    this.#forgetProperties();
    return this.#destroy({ operation: "erase" }, "erase");
  }

  #forgetProperties(): void {
    this.acknowledged.length = 0;
    this.#erasedUpTo = this.#count;
  }

  #destroy(body: LocalRequest<"cib">, what: string): () => void {
    const machine = this.#pick();
    if (machine === null) return () => {};
    this.backup ??= printXml(machine.node!.cib.first("configuration")!);
    const input = this.backup;
    const restore = (): void => this.modify("configuration", input, "restore");
    let wanted = false;
    machine.request("cib", body, (answer) => {
      this.#note(
        machine.name,
        `${what}: ${answer.ok ? "done" : `refused: ${answer.error.message}`}`,
      );
      if (body.operation === "erase") this.#forgetProperties();
      // An engine that stood still may carry it out after it was regretted.
      if (wanted) restore();
    });
    return () => {
      wanted = true;
      restore();
    };
  }

  /** Whether the node's side has the last word. Of two nodes either may have quorum alone. */
  #binding({ nodeId }: Machine): boolean {
    const { quorate, members } = this.#cluster.ring.view(nodeId);
    return quorate && (members > 1 || !this.#cluster.twoNode);
  }

  /** Of two nodes, one without its engine may hold a newer CIB, from when it was alone. */
  #lacksPeer(): boolean {
    return this.#cluster.twoNode && this.#cluster.machines.some(({ node }) => node === null);
  }

  /** `place`: the XPath of what is written, by which {@link delete} takes it back. */
  modify(scope: string, input: string, place = `modify ${scope}`): void {
    const body = { operation: "modify", scope, input, allowCreate: true } as const;
    this.#insist("cib", body, `modify ${scope}`, place);
  }

  delete(xpath: string, operation: "delete" | "delete_all" = "delete"): void {
    this.#insist("cib", { operation, xpath }, `delete ${xpath}`, xpath);
  }

  /** A meta attribute of a resource. */
  setMeta(resource: string, name: string, value: string): void {
    const meta =
      `<meta_attributes id="${resource}-meta"><nvpair id="${resource}-meta-${name}" ` +
      `name="${name}" value="${value}"/></meta_attributes>`;
    const scope = "resources";
    const machine = this.#pick();
    const kind = machine?.node?.cib.first("configuration")?.byId(resource)?.name ?? "primitive";
    const input = `<${kind} id="${resource}">${meta}</${kind}>`;
    const body = { operation: "modify", scope, input, allowCreate: true } as const;
    const place = `//nvpair[@id="${resource}-meta-${name}"]`;
    this.#insist("cib", body, `meta ${resource} ${name}=${value}`, place);
  }

  /** A cluster option. */
  setOption(name: string, value: string): void {
    this.modify("crm_config", propertiesXml({ [name]: value }), `//nvpair[@id="option-${name}"]`);
  }

  /** Pushes the resources as they are in the administrator's own file. */
  pushConfiguration(): void {
    const input = this.resourcesXml;
    if (input === null) return;
    this.#insist("cib", { operation: "replace", scope: "resources", input }, "push");
  }

  /**
   * To take back what only the other side of a split has changes nothing, so that side's CIB stays the
   * newest. It wins if the cluster is stopped before they meet, as with the original.
   */
  repeatRegrets(): void {
    for (const [place, body] of this.#unbinding) {
      const latest = this.#wishes.get(place)!;
      if (latest.body !== body) latest.again();
    }
    this.#unbinding.clear();
  }

  #note(who: string, text: string): void {
    this.#cluster.note(who, "admin", text);
  }

  #pick() {
    const running = this.#cluster.machines.filter((machine) => machine.node !== null);
    return running.length === 0 ? null : running[this.#random.between(0, running.length - 1)]!;
  }

  /**
   * Asks some node, and another when it refuses or its engine dies before it has answered. Whoever
   * changes his mind about a place does not go on asking for what he wanted before.
   */
  #insist<K extends LocalCommand>(
    command: K,
    body: LocalRequest<K>,
    what: string,
    place = what,
    tries = TRIES,
  ): void {
    const machine = this.#pick();
    const again = (): void => {
      if (tries === 0) return;
      this.#cluster.queue.after(RETRY_MS, () => {
        if (this.#wishes.get(place)?.body !== body) return;
        // While no engine runs, nobody was asked.
        this.#insist(command, body, what, place, machine === null ? tries : tries - 1);
      });
    };
    const wish = { body, answered: false, again };
    this.#wishes.set(place, wish);
    if (machine === null) return again();
    const { engine } = machine;
    const lookAgain = (): void => {
      if (wish.answered) return;
      if (machine.engine !== engine) again();
      else this.#cluster.queue.after(PATIENCE_MS, lookAgain);
    };
    this.#cluster.queue.after(PATIENCE_MS, lookAgain);
    machine.request(command, body, (answer) => {
      wish.answered = true;
      const word = answer.ok ? "done" : `refused: ${answer.error.message}`;
      this.#note(machine.name, `${what}: ${word}`);
      // What a side without quorum was told it may have to give up when it meets the others.
      if (!answer.ok || !this.#binding(machine) || this.#lacksPeer()) again();
      if (command !== "cib" || !answer.ok) return;
      if (!this.#binding(machine) && !this.#unbinding.has(place)) this.#unbinding.set(place, body);
      // It waited on its node, and may have undone a later wish, whose answer can still be on its way.
      const latest = this.#wishes.get(place)!;
      if (latest.body !== body) latest.again();
    });
  }
}

export function propertiesXml(properties: Readonly<Record<string, string>>): string {
  const pairs = Object.entries(properties).map(
    ([name, value]) => `<nvpair id="option-${name}" name="${name}" value="${value}"/>`,
  );
  return `<crm_config><cluster_property_set id="options">${pairs.join("")}</cluster_property_set></crm_config>`;
}
