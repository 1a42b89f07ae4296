/** Who waits: users take turns, and within a user's turns the processes do. */
export interface Client {
  user: string;
  pid: number;
}

/** A queue in which nobody waits longer because another has put in much. Its owner bounds it. */
export class FairQueue<T> {
  /** Maps keep the order of insertion: whoever was served is inserted anew. */
  readonly #users = new Map<string, Map<number, T[]>>();

  get empty(): boolean {
    return this.#users.size === 0;
  }

  waiting({ user, pid }: Client): number {
    return this.#users.get(user)?.get(pid)?.length ?? 0;
  }

  add({ user, pid }: Client, item: T): void {
    const processes = this.#users.get(user) ?? new Map<number, T[]>();
    const items = processes.get(pid) ?? [];
    items.push(item);
    this.#users.set(user, processes.set(pid, items));
  }

  /** Users who are passed over keep their places. */
  take(passOver?: ReadonlySet<string>): T | undefined {
    const next = this.#users.entries().find(([user]) => passOver?.has(user) !== true);
    if (next === undefined) return undefined;
    const [user, processes] = next;
    const [pid, items] = processes.entries().next().value!;
    const item = items.shift();
    processes.delete(pid);
    if (items.length > 0) processes.set(pid, items);
    this.#users.delete(user);
    if (processes.size > 0) this.#users.set(user, processes);
    return item;
  }

  remove({ user, pid }: Client, gone: (item: T) => boolean): void {
    const processes = this.#users.get(user);
    const left = processes?.get(pid)?.filter((item) => !gone(item)) ?? [];
    if (left.length > 0) processes?.set(pid, left);
    else processes?.delete(pid);
    if (processes?.size === 0) this.#users.delete(user);
  }
}
