import { CHECK_USER_AGENT, type CheckTarget } from "../../foundations/cib/mod.ts";

/** Whether a line of a service's access log is about a request of its check. Not every log names the user agent. */
export function isOwnRequest(line: string, target: CheckTarget): boolean {
  if (line.includes(CHECK_USER_AGENT)) return true;
  const isLocal = /(?<![\w.:])(127\.0\.0\.1|::1|::ffff:127\.0\.0\.1)(?![\w.])/.test(line);
  return isLocal && target.type !== "program" && line.includes(`GET ${target.path} HTTP/1.1`);
}
