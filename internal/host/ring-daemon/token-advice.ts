import { copySection, readConf, setKey } from "../../foundations/corosync-conf/mod.ts";
import type { RingConfig } from "../../ring/member/mod.ts";
import type { Lateness } from "./lateness.ts";

const STEP_MS = 50;
const LEAST_MS = 100;
const MARGIN = 3;

/**
 * The smallest `totem.token` that this machine could bear, from the worst rotation and lateness that
 * it measured; raised until the rest of the file accepts it.
 */
export function tokenAdviceMs(
  config: Pick<RingConfig, "tree" | "resolved" | "settings">,
  lateness: Lateness,
): number {
  const worst = lateness.rotation.percentile(0.999) + lateness.timerLate.max;
  const tree = copySection(config.tree);
  let token = Math.max(LEAST_MS, Math.ceil((MARGIN * worst) / STEP_MS) * STEP_MS);
  for (; token < config.settings.timers.token; token += STEP_MS) {
    setKey(tree, "totem.token", String(token));
    if (readConf(tree, config.resolved).ok) break;
  }
  return token;
}
