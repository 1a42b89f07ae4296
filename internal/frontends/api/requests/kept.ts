/** Work that callers with the same key share, while it runs and for a while after. A failure is not kept. */
export class Kept<T> {
  readonly #all = new Map<string, Promise<T>>();
  readonly #most: number;
  readonly #keepMs: number;

  constructor(most: number, keepMs: number) {
    this.#most = most;
    this.#keepMs = keepMs;
  }

  find(key: string): Promise<T> | undefined {
    return this.#all.get(key);
  }

  take(key: string, work: () => Promise<T>): Promise<T> {
    const known = this.#all.get(key);
    if (known !== undefined) return known;
    if (this.#all.size >= this.#most) this.#all.delete(this.#all.keys().next().value!);
    const result = work();
    this.#all.set(key, result);
    const forget = (): void => void this.#all.delete(key);
    result.then(() => setTimeout(forget, this.#keepMs).unref(), forget);
    return result;
  }
}
