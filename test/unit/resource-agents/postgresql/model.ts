/**
 * A database on a few nodes, whose agents are the pure functions of `internal/resource-agents/postgresql`. The model knows what no agent does:
 * which record is which, and which commits a client was told of. The position of a record is its place in the log.
 */

import { SeededRandom } from "../../../simulator/world/random.ts";
import * as real from "./rules.ts";

export type Rules = typeof real;

interface Data {
  /** The records. Those that were written outside the cluster are negative. */
  log: number[];
  /** Each timeline, and where it begins. */
  timelines: { id: number; begin: number }[];
  newestHistory: number;
  ranAsPrimary: boolean;
  wasStartedByHand: boolean;
  isShutDown: boolean;
  label: string | null;
  mark: real.Mark | null;
  /** By an administrator, since the node last had all that its primary had. */
  isTouched: boolean;
}

interface Node {
  name: string;
  isUp: boolean;
  data: Data | null;
  isConnected: boolean;
  /** What a restored backup has to reach. */
  goal: number;
  wasInSync: boolean;
  isVouched: boolean;
  /** It runs, but hears nothing of the others until it is fenced or the cut ends. */
  isCutOff: boolean;
  /** The cluster has made sure that it is off. */
  isFenced: boolean;
  /** Its copy of the record, and the number of that change. */
  saved: { record: real.Promotion | null; change: number };
  hasSeenPrimary: boolean;
  ended: { timeline: number; at: number } | null;
}

const copyOf = (data: Data): Data => ({
  ...data,
  log: [...data.log],
  timelines: [...data.timelines],
});
const timelineOf = ({ timelines }: Data): number => timelines.at(-1)!.id;

function logOf(data: Data): { timeline: number; history: string; lsn: number } {
  const lines = data.timelines
    .slice(1)
    .map(({ begin }, at) => `${data.timelines[at]!.id}\t${real.lsnText(begin)}\tx`);
  return { timeline: timelineOf(data), history: lines.join("\n"), lsn: data.log.length };
}

const isElected = ({ verdict }: real.Election): boolean =>
  verdict === "proven" || verdict === "unproven";

function ensure(holds: boolean, otherwise: string): void {
  if (!holds) throw new Error(otherwise);
}

export class Model {
  readonly counts: Record<string, number>;
  readonly #rules: Rules;
  readonly #random: SeededRandom;
  readonly #nodes: Node[];
  readonly #synchronous: real.Synchrony;
  readonly #hasUnloggedTables: boolean;
  #record: real.Promotion | null = null;
  #adopted = 0;
  #primary: Node | null = null;
  /** synchronous_standby_names */
  #names: string[] = [];
  #isAlone = false;
  #changes = 0;
  /** The highest timeline that was recorded when an order promoted a node with an older record. */
  #overruled = 0;
  #waiting: number[] = [];
  /** Every primary has to have these. */
  #acknowledged: number[] = [];
  /** Acknowledged commits that a promotion was allowed to go without. Only an order may erase them. */
  #forsaken: number[] = [];
  #backup: Data | null = null;
  #lastRecord = 1;

  constructor(seed: number, rules: Rules, counts: Record<string, number>) {
    this.counts = counts;
    this.#rules = rules;
    const random = new SeededRandom(seed);
    this.#random = random;
    const size = random.pick([2, 2, 2, 3, 3, 3, 3, 4, 5]);
    const usual = size === 2 ? "when-possible" : "always";
    const other = random.pick(["always", "when-possible", "never"] as const);
    this.#synchronous = random.chance(0.6) ? usual : other;
    this.#hasUnloggedTables = random.chance(0.3);
    this.#nodes = ["a", "b", "c", "d", "e"].slice(0, size).map((name) => {
      return {
        name,
        isUp: true,
        data: null,
        isConnected: false,
        goal: 0,
        wasInSync: false,
        isVouched: false,
        isCutOff: false,
        isFenced: false,
        saved: { record: null, change: 0 },
        hasSeenPrimary: false,
        ended: null,
      };
    });
    const first = random.pick(this.#nodes);
    const stopped = {
      ranAsPrimary: true,
      wasStartedByHand: true,
      isShutDown: true,
      label: null,
      mark: null,
      isTouched: false,
    };
    first.data = { log: [1], timelines: [{ id: 1, begin: 0 }], newestHistory: 1, ...stopped };
    this.#boot(first);
  }

  run(steps: number): void {
    for (let step = 0; step < steps; step++) {
      const node = this.#random.pick(this.#nodes);
      if (this.#random.chance(0.22)) this.#fault(node);
      else if (!node.isUp) this.#idle(node);
      else if (node.isCutOff) this.#endCut(node);
      else if (this.#primary === null) this.#elect(node);
      else if (node === this.#primary) this.#serve(node);
      else this.#follow(node, this.#primary);
    }
  }

  #count(what: string): void {
    this.counts[what] = (this.counts[what] ?? 0) + 1;
  }

  #fault(node: Node): void {
    const draw = this.#random.fraction();
    if (draw < 0.08) for (const each of this.#nodes) this.#crash(each);
    else if (draw < 0.3) this.#crash(this.#primary ?? node);
    else if (draw < 0.6) this.#crash(node);
    else if (draw < 0.8) this.#disconnect(node);
    else if (this.#primary !== null) this.#demote(this.#primary);
  }

  /** Only here can a node get quorum with an old record, and so promote a standby that has missed commits. */
  get #isLoosePair(): boolean {
    return this.#nodes.length === 2 && this.#synchronous === "when-possible";
  }

  #disconnect(node: Node): void {
    node.isConnected = false;
    const isStandby = node.isUp && this.#primary !== null && node !== this.#primary;
    if (this.#isLoosePair && isStandby && this.#random.chance(0.7)) node.isCutOff = true;
  }

  /** It is fenced, or it gets the arbitrator's vote once the other is gone, or the network returns. */
  #endCut(node: Node): void {
    const other = this.#nodes.find((each) => each !== node)!;
    if (other.isUp && this.#random.chance(0.7)) return;
    node.isCutOff = false;
    if (other.isUp && this.#random.chance(0.5)) this.#crash(node);
    else this.#meet();
  }

  get #present(): Node[] {
    return this.#nodes.filter(({ isUp, isCutOff }) => isUp && !isCutOff);
  }

  /** The nodes that are present take the newest of their records. */
  #meet(): void {
    if (!this.#isLoosePair) return;
    const [newest] = this.#present.map(({ saved }) => saved).sort((a, b) => b.change - a.change);
    for (const each of this.#present) each.saved = newest!;
    this.#record = newest!.record;
  }

  #save(record: real.Promotion, nodes = this.#present): void {
    this.#record = real.parsePromotion(real.promotionText(record));
    const saved = { record: this.#record, change: ++this.#changes };
    for (const each of nodes) each.saved = saved;
  }

  #crash(node: Node): void {
    Object.assign(node, { isUp: false, isConnected: false, wasInSync: false, ended: null });
    Object.assign(node, { isVouched: false, isCutOff: false, hasSeenPrimary: false });
    if (node === this.#primary) this.#losePrimary();
  }

  #losePrimary(): void {
    this.#primary = null;
    this.#isAlone = false;
    this.#waiting = [];
    for (const each of this.#nodes) each.isConnected = false;
  }

  /** The shutdown checkpoint reaches some of the standbys. */
  #demote(node: Node): void {
    const data = node.data!;
    const ended = { timeline: timelineOf(data), at: data.log.length };
    data.log.push(++this.#lastRecord);
    data.isShutDown = true;
    const others = this.#present.map(({ name }) => name);
    if (this.#synchronous === "when-possible" && this.#random.chance(0.8))
      this.#save(this.#rules.handedOver(this.#record!, others));
    for (const each of this.#present) {
      each.ended = ended;
      if (each.isConnected && this.#random.chance(0.7)) this.#stream(each, data, Infinity);
    }
    this.#losePrimary();
    if (this.#random.chance(0.5)) this.#crash(node);
    else this.#boot(node);
  }

  /** While a node is out of the cluster, an administrator may do things to its data. */
  #idle(node: Node): void {
    if (this.#present.length > 0) node.isFenced = true;
    if (this.#isLoosePair && this.#random.chance(0.6)) return;
    const draw = this.#random.fraction();
    if (draw > 0.15 || this.#record === null) return this.#boot(node);
    if (draw < 0.02) node.data = null;
    else if (draw < 0.06 && this.#backup !== null) {
      const label = `backup ${++this.#lastRecord}`;
      node.data = { ...copyOf(this.#backup), label, isTouched: true };
      this.#count("restores");
      if (this.#random.chance(0.5)) this.#openByHand(node.data, true);
    } else if (node.data !== null && node.data.label === null) {
      // Its own timeline may go on: nobody else writes that.
      const isWriter =
        node.data.mark?.role === "leads" && node.data.mark.timeline <= node.data.newestHistory + 1;
      const isPromoted = this.#random.chance(0.7);
      if (!isWriter || (isPromoted && node.data.mark!.timeline === timelineOf(node.data)))
        this.#openByHand(node.data, isPromoted);
    }
  }

  #openByHand(data: Data, isPromoted: boolean): void {
    if (isPromoted) data.timelines.push({ id: ++data.newestHistory, begin: data.log.length });
    for (let left = this.#random.between(1, 9); left > 0; left--)
      data.log.push(-++this.#lastRecord);
    Object.assign(data, { ranAsPrimary: true, isShutDown: true, label: null, isTouched: true });
    data.wasStartedByHand = true;
    this.#count("promotions by hand");
  }

  #boot(node: Node): void {
    node.isUp = true;
    node.isFenced = false;
    node.goal = 0;
    // The arbitrator gives its vote to one side, which fences the other.
    for (const each of this.#nodes) if (each.isCutOff && this.#primary === null) this.#crash(each);
    this.#meet();
    if (node.data === null) return;
    node.data.mark = this.#rules.markAtStart({ node: node.name, ...node.data }, this.#record);
    if (!this.#isResting(node)) this.#startStandby(node.data);
  }

  #isResting({ data }: Node): boolean {
    if (!this.#hasUnloggedTables || !data?.isShutDown || this.#primary !== null) return false;
    return this.#rules.mayResume(data.mark, timelineOf(data), this.#record);
  }

  #startStandby(data: Data): void {
    Object.assign(data, { ranAsPrimary: false, isShutDown: false, label: null });
    data.wasStartedByHand = false;
  }

  /** As the other nodes read it. */
  #position({ name, data }: Node): real.Position {
    const [rules, tag] = [this.#rules, this.#record?.timeline ?? 0];
    const own: real.Position =
      data === null
        ? rules.withoutData(name, "empty")
        : {
            node: name,
            kind: "used",
            system: "7",
            timeline: timelineOf(data),
            lsn: data.log.length,
            newestHistory: data.newestHistory,
            origin: rules.originOf(data.mark, timelineOf(data), this.#record),
          };
    if (own.origin === "cluster" && own.timeline <= tag) return own;
    return rules.parsePosition(name, rules.positionText(own, tag), tag)!;
  }

  /** The cluster tries the node, and then the one that the node names. A pair has an arbitrator. */
  #elect(first: Node): void {
    // No promotion comes before the fencing of all absent nodes.
    for (const each of this.#nodes) if (each.isCutOff) this.#crash(each);
    for (const each of this.#nodes) each.isFenced = !each.isUp;
    const present = this.#present;
    if (2 * present.length < this.#nodes.length + (this.#nodes.length === 2 ? 0 : 1)) return;
    const late = this.#random.chance(0.15) ? this.#random.pick(present) : null;
    const positions = present.map((node) =>
      node === late ? real.withoutData(node.name, "starting") : this.#position(node),
    );
    const situation: real.Situation = {
      record: this.#record,
      positions,
      instances: this.#nodes.length,
      isRecordCurrent:
        !this.#isLoosePair || present.length === 2 || present.some((each) => each.hasSeenPrimary),
      endedAt:
        present.find(({ ended }) => ended && ended.timeline === this.#record?.timeline)?.ended
          ?.at ?? null,
      witnesses: present
        .filter((each) => (this.#synchronous === "when-possible" ? each.isVouched : each.wasInSync))
        .map(({ name }) => name),
      isSwitch: false,
      synchronous: this.#synchronous,
    };
    const verdictOf = (node: Node, isOrdered: boolean): real.Election =>
      this.#rules.elect(positions[present.indexOf(node)]!, situation, isOrdered);
    let [node, election] = [first, verdictOf(first, false)];
    if (election.verdict === "other") {
      node = present.find(({ name }) => name === election.best[0])!;
      election = verdictOf(node, false);
    }
    if (isElected(election)) return this.#promote(node, situation, election, false);
    // A primary that has shut down in order, and is starting, may be waited for.
    if (late?.name !== this.#record?.primary || situation.endedAt === null)
      this.#ensureNeedToWait(
        present.filter((each) => each !== late),
        situation,
      );
    const absent = this.#nodes.find(({ isUp }) => !isUp);
    if (this.#random.chance(absent ? 0.03 : 0.3)) election = verdictOf(node, true);
    if (isElected(election)) this.#promote(node, situation, election, true);
    else if (absent) this.#idle(absent);
  }

  /**
   * The promise of the guide: the last primary is enough if it cannot have been replaced. So are all nodes but one, unless the
   * primary may have gone on alone.
   */
  #ensureNeedToWait(present: Node[], { isRecordCurrent }: real.Situation): void {
    const record = this.#record;
    if (record === null) return;
    const sound = present.filter(
      ({ data }) => data !== null && !data.isTouched && data.mark?.role !== "outside",
    );
    const isLast = isRecordCurrent || record.holders.length === 1;
    ensure(
      !isLast || !sound.some(({ name }) => name === record.primary && this.#hasBegun(name)),
      "it waits beside the last primary",
    );
    const lacking = record.holders.filter((holder) => !sound.some(({ name }) => name === holder));
    const mayBeAlone =
      this.#synchronous === "when-possible" &&
      (!isRecordCurrent || !sound.some(({ isVouched }) => isVouched));
    ensure(
      record.mode === "async" || mayBeAlone || lacking.length > 1,
      "it waits although only one holder is missing",
    );
    this.#count("waits");
  }

  #hasBegun(name: string): boolean {
    return (
      timelineOf(this.#nodes.find((node) => node.name === name)!.data!) === this.#record!.timeline
    );
  }

  #promote(
    node: Node,
    situation: real.Situation,
    election: real.Election,
    isOrdered: boolean,
  ): void {
    const data = node.data!;
    const isOnlyCopy = this.#nodes.every((each) => each === node || each.data === null);
    const isWished = isOrdered || (isOnlyCopy && node.name === this.#record?.primary);
    if (!isWished) {
      ensure(!data.isTouched || data.log.every((id) => id > 0), "a timeline from outside has won");
      if (this.#synchronous !== "never" || election.verdict === "proven")
        ensure(
          this.#acknowledged.every((id) => data.log.includes(id)),
          "an acknowledged commit is lost",
        );
    }
    const resumes =
      this.#isResting(node) && (election.verdict === "proven" || this.#record === null);
    if (!resumes) this.#startStandby(data);
    const active = this.#nodes.filter(({ isUp }) => isUp).map(({ name }) => name);
    const own = situation.positions.find((each) => each.node === node.name)!;
    const record = this.#rules.recordOfPromotion(own, situation, election, { active, resumes });
    // Two histories under one name could not both be archived, and a server never fetches one that it has.
    ensure(
      resumes || situation.positions.every((each) => each.newestHistory < record.timeline),
      "a timeline gets a number that is taken",
    );
    if (own.origin === "outside" && this.#record !== null) this.#adopted = record.timeline;
    for (const { saved } of isWished && this.#isLoosePair ? this.#nodes : [])
      if (saved.change > node.saved.change)
        this.#overruled = Math.max(this.#overruled, saved.record!.timeline);
    // Whoever gives an order has to keep the absent node from coming back alone; see the guide's known limits.
    this.#save(record, isWished ? this.#nodes : this.#present);
    this.#forsaken.push(...this.#acknowledged.filter((id) => !data.log.includes(id)));
    this.#acknowledged = this.#acknowledged.filter((id) => data.log.includes(id));
    if (resumes) for (const each of this.#nodes) each.ended = null;
    if (this.#random.chance(0.05)) return this.#crash(node);
    data.mark = { node: node.name, role: "leads", timeline: record.timeline };
    // What the administrator has chosen is the cluster's own from now on.
    if (isWished) data.log = data.log.map(Math.abs);
    data.isTouched = false;
    if (this.#random.chance(0.05)) return this.#crash(node);
    if (!resumes) data.timelines.push({ id: record.timeline, begin: data.log.length });
    Object.assign(data, { newestHistory: record.timeline, ranAsPrimary: true, isShutDown: false });
    data.wasStartedByHand = false;
    data.log.push(++this.#lastRecord);
    this.#primary = node;
    this.#names = record.holders;
    this.#count(resumes ? "resumptions" : `${election.verdict} promotions`);
  }

  #serve(primary: Node): void {
    const data = primary.data!;
    const draw = this.#random.fraction();
    if (draw < 0.05) this.#backup = copyOf(data);
    else if (draw < 0.45) return this.#monitor(primary);
    data.log.push(++this.#lastRecord);
    this.#waiting.push(data.log.length);
    this.#acknowledge(data);
  }

  /** As PostgreSQL does, by the standbys' positions alone. */
  #acknowledge({ log }: Data): void {
    const lengths = this.#nodes.map((node) =>
      node.isConnected && this.#names.includes(node.name) ? node.data!.log.length : 0,
    );
    const reached =
      this.#synchronous === "never" || this.#isAlone ? Infinity : Math.max(...lengths);
    while (this.#waiting.length > 0 && this.#waiting[0]! <= reached) {
      this.#acknowledged.push(log[this.#waiting.shift()! - 1]!);
      this.#count(this.#isAlone ? "commits without a standby" : "acknowledged commits");
    }
  }

  /** The primary may crash between any two steps. */
  #monitor(primary: Node): void {
    const { length } = primary.data!.log;
    const connected = this.#nodes.filter(({ isConnected }) => isConnected);
    const standbys = connected.map(({ name, data }) => ({
      node: name,
      isInSync: data!.log.length >= length - 1,
    }));
    const commitsWait = this.#synchronous !== "never";
    const isLoose = this.#synchronous === "when-possible";
    const before = isLoose ? this.#rules.believed(this.#record!, primary.isVouched) : this.#record!;
    primary.hasSeenPrimary = true;
    const isNeeded = !isLoose || this.#rules.hasStandby(before, standbys, connected.length > 0);
    if (!isNeeded && this.#goOnAlone(primary, before)) return;
    const record = this.#rules.widened(before, standbys, commitsWait);
    this.#save(record);
    if (this.#random.chance(0.02)) return this.#crash(primary);
    this.#names = this.#rules.acknowledgers(record, standbys);
    this.#isAlone = false;
    if (this.#random.chance(0.02)) return this.#crash(primary);
    const hasAllCommits = connected.some(({ data }) => data!.log.length === length);
    if (this.#rules.mayNarrow(record, standbys, commitsWait) && hasAllCommits)
      this.#save(this.#rules.narrowed(record, standbys));
    if (isLoose && this.#record!.mode === "sync")
      for (const node of [primary, ...connected]) node.isVouched = true;
    for (const node of this.#nodes)
      node.wasInSync = standbys.some((each) => each.node === node.name && each.isInSync);
  }

  /** Returns whether the monitor has ended. */
  #goOnAlone(primary: Node, record: real.Promotion): boolean {
    const peers = this.#nodes.map((node) => ({
      isPresent: this.#present.includes(node),
      isDown: node.isFenced,
    }));
    if (!this.#isAlone && !this.#rules.areAllTold(peers)) return false;
    const steps = [
      (): void => {
        for (const node of this.#present) node.isVouched = false;
      },
      (): void => this.#save(this.#rules.alone(record)),
      (): void => {
        this.#isAlone = true;
        this.#acknowledge(primary.data!);
      },
    ];
    for (const step of steps) {
      step();
      if (this.#random.chance(0.02)) this.#crash(primary);
      if (!primary.isUp) break;
    }
    return true;
  }

  #follow(node: Node, primary: Node): void {
    const [source, record] = [primary.data!, this.#record!];
    if (node.isConnected)
      return this.#stream(node, source, this.#random.pick([1, 2, Infinity, Infinity]));
    if (node.data !== null) this.#startStandby(node.data);
    const own = this.#position(node);
    const fork = node.data === null ? 0 : this.#rules.forkOf(logOf(node.data), logOf(source));
    const commits = node.data?.log.slice(fork).length ?? 0;
    const isOrdered = this.#random.chance(0.15);
    const facts = {
      record,
      own,
      rewind: "",
      adopted: this.#adopted,
      isOrdered,
      fork,
      provenFrom: this.#rules.beginOf(record.unproven, logOf(source)),
      isNeeded:
        this.#synchronous === "always" && !this.#nodes.some(({ isConnected }) => isConnected),
      replayed: own.lsn,
      commits,
    };
    const step = this.#rules.stepOfReturn(facts);
    const following: real.Mark = { node: node.name, role: "follows", timeline: record.timeline };
    if (step === "diverged") {
      ensure(
        node.data!.isTouched || record.unproven > own.timeline || own.timeline <= this.#overruled,
        "a node asks although each promotion since was proven",
      );
      if (own.timeline >= record.timeline) node.data!.mark = { ...following, role: "outside" };
    } else if (step === "follow") {
      const data = node.data!;
      ensure(
        data.log.every((id, at) => Math.abs(id) === source.log[at]),
        "a standby that has diverged follows",
      );
      if (own.origin === "cluster") data.mark = following;
      data.newestHistory = Math.max(data.newestHistory, record.timeline);
      Object.assign(node, { isConnected: true, hasSeenPrimary: true, goal: source.log.length });
      this.#stream(node, source, this.#random.pick([0, 1, Infinity]));
    } else {
      const isErased = (id: number): boolean =>
        node.data?.log.includes(id) === true && !source.log.includes(id);
      ensure(
        isOrdered || !this.#forsaken.some(isErased),
        "an acknowledged commit is erased without an order",
      );
      node.data = { ...copyOf(source), label: "ours", mark: { ...following, label: "ours" } };
      this.#count(step === "copy" ? "copies" : `${step}s`);
      this.#boot(node);
    }
  }

  #stream(node: Node, source: Data, most: number): void {
    const data = node.data!;
    data.log.push(...source.log.slice(data.log.length, data.log.length + most));
    data.timelines = source.timelines.filter(({ begin }) => begin < data.log.length);
    if (data.mark?.role === "backup" && data.log.length >= node.goal) {
      data.mark = { node: node.name, role: "follows", timeline: this.#record!.timeline };
      data.isTouched = false;
    }
    this.#acknowledge(source);
  }
}
