/** What the surroundings write down, in a folder that outlasts the lab. */
import { appendFileSync, existsSync, readFileSync } from "node:fs";
import { join } from "node:path";

/** Of `muster status` on one node. The times are seconds since 1970. */
export interface Answer {
  fromS: number;
  atS: number;
  node: string;
  verdict: "ok" | "warning" | "critical" | "unknown";
}

/** What the webhook got. */
export interface Message {
  atS: number;
  kind: string;
  health: string;
  subject: string;
}

interface Kinds {
  answers: Answer;
  messages: Message;
}

export class Records {
  readonly folder: string;

  constructor(folder: string) {
    this.folder = folder;
  }

  /** For people: commands, faults, messages and the answers that were not OK, in order. */
  tell(text: string): void {
    const time = new Date().toISOString().slice(11, 21);
    const indented = text.trimEnd().replaceAll("\n", "\n    ");
    appendFileSync(join(this.folder, "story.log"), `${time} ${indented}\n`);
  }

  add<Kind extends keyof Kinds>(kind: Kind, record: Kinds[Kind]): void {
    appendFileSync(join(this.folder, `${kind}.jsonl`), `${JSON.stringify(record)}\n`);
  }

  since<Kind extends keyof Kinds>(kind: Kind, sinceS: number): Kinds[Kind][] {
    const file = join(this.folder, `${kind}.jsonl`);
    const lines = existsSync(file) ? readFileSync(file, "utf8").split("\n").slice(0, -1) : [];
    return lines.map((line): Kinds[Kind] => JSON.parse(line)).filter(({ atS }) => atS >= sinceS);
  }
}
