import { isPair, type OlderForms, section } from "./form.ts";
import type { OptionList } from "./options.ts";

function splitAtCommas(words: readonly string[]): string[] {
  return words.flatMap((word) => (isPair(word) ? word : word.split(",").filter(Boolean)));
}

/**
 * `[TARGET] [DEVICE[,DEVICE]...]...` with today's keywords. A first word without a comma is taken as
 * the target: if it is a device, no level matches and the command says so.
 */
function levelFilter(words: readonly string[]): string[] {
  const [first] = words;
  if (first === undefined || first === "target" || first === "stonith") {
    const devices = words.includes("stonith") ? words.indexOf("stonith") : words.length;
    return [...words.slice(0, devices), ...splitAtCommas(words.slice(devices))];
  }
  const isTarget = first.includes("%") || !first.includes(",");
  const devices = section("stonith", splitAtCommas(words.slice(isTarget ? 1 : 0)));
  return isTarget ? ["target", first, ...devices] : devices;
}

function sbdPaths(args: string[], options: OptionList, name: string[]): string[] {
  return [...name, ...options.takeAsPairs("watchdog", "device"), ...args];
}

export const STONITH_FORMS: OlderForms = [
  [
    "stonith level add",
    (args, _options, name) => [...name, ...args.slice(0, 2), ...splitAtCommas(args.slice(2))],
  ],
  ["stonith level clear", (args, _options, name) => [...name, ...levelFilter(args)]],
  [
    "stonith level remove|delete",
    (args, _options, name) => [...name, ...args.slice(0, 1), ...levelFilter(args.slice(1))],
  ],
  ["stonith sbd enable", sbdPaths],
  ["stonith sbd device setup", sbdPaths],
];
