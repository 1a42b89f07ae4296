import { splitPayload } from "../../internal/engine/node/group/chunks.ts";
import type {
  LocalAnswer,
  LocalCommand,
  NodeEffect,
  Peer,
} from "../../internal/engine/node/mod.ts";
import { printXml } from "../../internal/foundations/xml/mod.ts";
import { SimulatedCluster } from "../simulator/world/mod.ts";
import { GUARDED_CIB } from "./guarded-cib.ts";

type Who = string | Peer;

/** Two simulated nodes with ACLs, of which the first is asked by any user. */
export class GuardedCluster extends SimulatedCluster {
  /** All that the first node has had done. */
  readonly effects: NodeEffect[] = [];
  #id = 1_000_000;

  constructor() {
    super({ nodes: 2, seed: 1, rebootMs: null, cib: GUARDED_CIB });
    this.powerOn();
    if (!this.runUntil(() => this.settled(), 60_000)) throw new Error("the cluster did not form");
    const node = this.machine("node1").node!;
    const step = node.step.bind(node);
    node.step = (event, now) => {
      const effects = step(event, now);
      this.effects.push(...effects);
      return effects;
    };
  }

  /** Asks without letting time pass; gives the request's id. */
  send(who: Who, command: string, body: unknown): number {
    const id = ++this.#id;
    const peer = typeof who === "string" ? { user: who, pid: 1 } : who;
    this.machine("node1").engine!.step(
      command === "watch"
        ? { type: "watch", id, what: body, peer }
        : { type: "request", id, command: command as LocalCommand, body, peer },
    );
    return id;
  }

  answerTo(id: number): LocalAnswer | undefined {
    const found = this.effects.findLast((effect) => effect.type === "answer" && effect.id === id);
    return found?.type === "answer" ? found.answer : undefined;
  }

  /** `0` and the value, or the exit code and the message. */
  ask(who: Who, command: string, body: unknown): string {
    const id = this.send(who, command, body);
    this.runUntil(() => this.answerTo(id) !== undefined, 200_000);
    this.run(500);
    const answer = this.answerTo(id);
    if (answer === undefined) return "no answer";
    return answer.ok
      ? `0 ${JSON.stringify(answer.value)}`
      : `${answer.error.code} ${answer.error.message}`;
  }

  /** Puts a message on the ring as the second node's engine. */
  say(message: unknown): void {
    const { nodeId, engine } = this.machine("node2");
    const [payload] = splitPayload(Buffer.from(JSON.stringify(message)), 0);
    this.ring.multicast({ nodeId, pid: engine!.pid }, payload!);
    this.run(20);
  }

  copies(): string[] {
    return this.machines.map(({ node }) => printXml(node!.cib));
  }

  pids(): (number | undefined)[] {
    return this.machines.map(({ engine }) => engine?.pid);
  }
}
