/** Whether an account that has a token or a session may still use it. */

/** A burst of requests shares one answer. */
const KEPT_MS = 5_000;

/** `usermod --lock` puts a `!` before the hash. Without a hash, the account has another way to log in. */
export function isLocked(shadowEntry: string): boolean {
  return /^[^:]*:!+[^!*:]/.test(shadowEntry);
}

/** Remembers each answer of `isClosed` for a few seconds. */
export function briefly(
  isClosed: (user: string) => Promise<boolean>,
): (user: string) => Promise<boolean> {
  const answers = new Map<string, Promise<boolean>>();
  return (user) => {
    const answer =
      answers.get(user) ??
      isClosed(user).finally(() => setTimeout(() => answers.delete(user), KEPT_MS).unref());
    answers.set(user, answer);
    return answer;
  };
}
