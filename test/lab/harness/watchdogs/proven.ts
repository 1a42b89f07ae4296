import { ensure } from "../checks.ts";
import { must, on, until } from "../machines.ts";
import { resets, setSwitch, WATCHDOG } from "./hardware.ts";

/** Runs `muster init --prove-watchdogs` on node1, and again after that machine's own reset. */
export async function initProven(words: string): Promise<void> {
  const init = `echo lab | muster init ${words} --watchdog ${WATCHDOG} --prove-watchdogs 2>&1`;
  setSwitch("boots", true);
  const first = on("node1", init).out;
  ensure(resets().at(-1) === "node1", first);
  await until("node1 is back", () => on("node1", "</dev/tcp/127.0.0.1/2224").ok, 120, 1_000);
  setSwitch("boots", false);
  const second = must("node1", init);
  console.error(`${first}\n${second}`);
  ensure(!second.includes("unproven"), "a watchdog is still unproven");
}
