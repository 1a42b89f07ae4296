import { Limits } from "../../foundations/base/mod.ts";

/** A command of API v2, as its owner is shown it. */
export interface Task {
  task_ident: string;
  command: { command_name: string; params: unknown };
  reports: object[];
  state: "EXECUTED" | "FINISHED";
  task_finish_type: "UNFINISHED" | "FAIL" | "SUCCESS";
  kill_reason: string | null;
  result: unknown;
}

interface Kept {
  task: Task;
  characters: number;
}

/** Tasks whose result was not yet fetched. Each user sees, and crowds out, only their own. */
export class Tasks {
  readonly #byUser = new Map<string, Map<string, Kept>>();

  add(user: string, task: Task): void {
    const own = this.#byUser.get(user) ?? new Map<string, Kept>();
    const characters = JSON.stringify(task.command).length;
    let total = [...own.values()].reduce((sum, each) => sum + each.characters, characters);
    for (const [ident, oldest] of own) {
      if (own.size < Limits.pcsdTasksOfUser && total <= Limits.pcsdTaskCharacters) break;
      own.delete(ident);
      total -= oldest.characters;
    }
    this.#byUser.set(user, own.set(task.task_ident, { task, characters }));
  }

  find(user: string, ident: string): Task | undefined {
    return this.#byUser.get(user)?.get(ident)?.task;
  }

  forget(user: string, ident: string): void {
    this.#byUser.get(user)?.delete(ident);
  }
}
