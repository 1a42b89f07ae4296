/** Lets a command end the waits of the tools that run inside it. They then clear up as after a timeout. */

const POLL_MS = 200;

let isOver: (() => boolean) | null = null;

export function giveUpWaitsWhen(condition: () => boolean): void {
  isOver = condition;
}

/** Null if the command gives up first. */
export async function unlessGivenUp<T extends object>(waiting: Promise<T>): Promise<T | null> {
  if (isOver === null) return waiting;
  while (!isOver()) {
    const answer = await Promise.race([waiting, Bun.sleep(POLL_MS)]);
    if (answer) return answer;
  }
  return null;
}
