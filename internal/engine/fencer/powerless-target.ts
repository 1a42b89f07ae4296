/** How to fence a node whose power devices already say "off". Its management board may be dead too. */
import { agentAction, onlyObserves } from "./device-parameters.ts";
import { delayRange } from "./head-start.ts";
import { halfOfReboot, type Offer, type Plan, type Step } from "./plan.ts";
import type { FenceDevice, Fencing } from "./types.ts";

/**
 * Moves the first plan whose devices say "off" to the front, and lets its reboot count once the order
 * "off" has succeeded. What the administrator has configured for the overtaken levels still holds.
 */
export function forPowerlessTarget(
  plans: Plan[],
  { action, target }: Fencing,
  devices: FenceDevice[],
): Plan[] {
  const offers = plans.flatMap(offersOf);
  const off = new Set(offers.filter(({ saysOff }) => saysOff).map(({ device }) => device));
  const isOff = ({ watchdog, attempts }: Step): boolean =>
    watchdog !== true && attempts.every(({ device }) => off.has(device));
  const at = plans.findIndex(({ steps }) => steps.every(isOff));
  const chosen = plans[at];
  if (action === "on" || chosen === undefined) return plans;

  const devicesIn = (...some: Plan[]): FenceDevice[] =>
    devices.filter(({ id }) => some.flatMap(offersOf).some(({ device }) => device === id));
  // A level with fence_kdump is there to get its turn before the power is touched.
  const front = plans.slice(0, at).findLastIndex((plan) => devicesIn(plan).some(onlyObserves)) + 1;
  const overtaken = plans.slice(front, at);
  const delayOf = (some: FenceDevice[]): number =>
    Math.max(0, ...some.map((device) => delayRange(device, target)[0]));
  const addedDelayMs = Math.max(0, delayOf(devicesIn(...overtaken)) - delayOf(devicesIn(chosen)));
  const staysOff = devicesIn(...overtaken).some(
    (device) => agentAction(device, "reboot") === "off",
  );
  const steps = (
    devicesIn(chosen).every(hasPlainActions) ? chosen.steps.flatMap(inHalves) : chosen.steps
  ).filter((step) => !(staysOff && step.action === "on"));
  return plans
    .toSpliced(at, 1)
    .toSpliced(front, 0, { ...chosen, steps, addedDelayMs, concludesEarly: true });
}

function offersOf({ steps }: Plan): Offer[] {
  return steps.flatMap(({ attempts }) => attempts);
}

/** With `pcmk_reboot_action` or its like, "off" and "on" may not add up to the reboot that is wanted. */
function hasPlainActions(device: FenceDevice): boolean {
  return ["reboot", "off", "on"].every((action) => agentAction(device, action) === action);
}

/** Where several devices may stand in for each other, "on" could go to another one than "off" did. */
function inHalves(step: Step): Step[] {
  const { action, attempts } = step;
  const canCycle = attempts.every(
    ({ device, cycle }) => device === attempts[0]!.device && cycle?.on != null,
  );
  if (action !== "reboot" || !canCycle) return [step];
  return [...halfOfReboot("off", [attempts]), ...halfOfReboot("on", [attempts])];
}
