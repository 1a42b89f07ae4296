import type { Element } from "../../../../foundations/xml/mod.ts";
import type { LocalAnswer, LocalCommand, LocalRequest } from "../../tools/local.ts";

/** One request to a daemon of Pacemaker, in a session of its own. */
export interface Question {
  server: "attrd" | "cib_rw" | "crmd" | "stonith-ng";
  xml: string;
  /** The daemon sends no answer to it. */
  oneWay?: true;
  /** It does no harm to ask twice. */
  repeatable?: boolean;
  /** An answer may never come: after this long an empty element stands for it. */
  patienceMs?: number;
}

/** Yields questions and gets their answers; or it yields a pause, in milliseconds. */
export type Conversation<T> = Generator<Question | number, T, Element>;

/** How a request of our tools is put to a Pacemaker cluster. */
export type Asker<K extends LocalCommand> = (call: LocalRequest<K>) => Conversation<LocalAnswer<K>>;
