/** For names in which capitals make no difference, such as those of nodes. */
export class CaselessMap<T> {
  readonly #entries = new Map<string, T>();

  get(name: string): T | undefined {
    return this.#entries.get(name.toLowerCase());
  }

  has(name: string): boolean {
    return this.#entries.has(name.toLowerCase());
  }

  set(name: string, value: T): void {
    this.#entries.set(name.toLowerCase(), value);
  }
}
