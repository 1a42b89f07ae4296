/** The fence agent `external/sbd`, for CIBs from SUSE. There it is a plugin of cluster-glue. */
import { parseArgs } from "node:util";
import { errOut, out, readStdin } from "../../internal/command-support/program/mod.ts";
import {
  devicesProblem,
  disksToWrite,
  isPill,
  type Message,
  open,
  readSlots,
  type Slot,
  sameName,
  splitDevices,
} from "../../internal/engine/sbd/mod.ts";
import { parseBoolean } from "../../internal/foundations/base/mod.ts";
import { type DiskAccess, onEachDisk, sendMessage } from "./disks.ts";
import { fenceMetadata } from "./fence-metadata.ts";
import { SbdOptions } from "./options.ts";

const ERROR = 1;
/** `status` of a node that is off. */
const OFF = 2;
const INPUT_BYTES = 64 * 1024;
const MESSAGES = new Map<string, Message>([
  ["reboot", "reset"],
  ["off", "off"],
  ["on", "clear"],
]);

type Parameters = ReadonlyMap<string, string>;

export async function main(argv: string[]): Promise<number> {
  const given = argv.length > 0 ? fromWords(argv) : fromInput(readStdin(INPUT_BYTES) ?? "");
  const action = given.get("action") ?? "reboot";
  if (action === "metadata") {
    out(fenceMetadata());
    return 0;
  }
  const local = SbdOptions.parse([]);
  if (!local.ok) return fail(local.error);
  const listed = given.get("sbd_device");
  const devices = listed ? splitDevices(listed) : local.value.devices;
  const problem = devicesProblem(devices);
  if (problem !== null) return fail(problem);
  if (action === "validate-all") return 0;
  if (devices.length === 0)
    return fail("no SBD disk is named, neither by a parameter nor by SBD_DEVICE");
  return perform(action, given, { devices, ioTimeout: local.value.ioTimeout }, local.value.node);
}

async function perform(
  action: string,
  given: Parameters,
  access: DiskAccess,
  sender: string,
): Promise<number> {
  if (action === "monitor" || action === "list") {
    const disks = await readMajority(access);
    if (disks === null) return ERROR;
    const owners = new Set(disks.flat().map(({ owner }) => owner));
    if (action === "list") for (const owner of owners) out(`${owner},\n`);
    return 0;
  }
  const wanted = MESSAGES.get(action);
  if (wanted === undefined && action !== "status") return fail(`unknown action '${action}'`);
  const node = given.get("plug") ?? given.get("port") ?? given.get("nodename");
  if (!node) return fail("the parameter plug must name the node");
  if (wanted === undefined) return status(access, node);
  if (wanted !== "clear") await Bun.sleep(1000 * (Number(given.get("delay")) || 0));
  const dumps = wanted !== "clear" && parseBoolean(given.get("crashdump") ?? "") === true;
  const message = dumps ? "crashdump" : wanted;
  const { delivered, failures } = await sendMessage(access, { node, message, sender });
  for (const failure of failures) fail(failure);
  return delivered ? 0 : ERROR;
}

/** The slots of each disk that answers; null if those are too few for a fencing. */
async function readMajority(access: DiskAccess): Promise<Slot[][] | null> {
  const results = await onEachDisk(access, function* () {
    return yield* readSlots(yield* open("read"));
  });
  for (const [path, result] of results) if (!result.ok) fail(`${path} ${result.error}`);
  const disks = results.flatMap(([, result]) => (result.ok ? [result.value] : []));
  return disks.length >= disksToWrite(results.length) ? disks : null;
}

async function status(access: DiskAccess, node: string): Promise<number> {
  const disks = await readMajority(access);
  if (disks === null) return ERROR;
  const slots = disks.flat().filter(({ owner }) => sameName(owner, node));
  if (slots.length === 0) return fail(`${node} has no slot on the SBD disks`);
  const pills = slots.filter(({ mail }) => isPill(mail.message));
  return pills.length >= disksToWrite(access.devices.length) ? OFF : 0;
}

function fail(text: string): number {
  errOut(`${text}\n`);
  return ERROR;
}

function fromInput(text: string): Parameters {
  const pairs = text.matchAll(/^\s*([\w-]+)=(.*)$/gm);
  return new Map([...pairs].map(([, name = "", value = ""]) => [name, value.trim()]));
}

function fromWords(args: string[]): Parameters {
  const text = { type: "string" } as const;
  const options = {
    action: { ...text, short: "o" },
    plug: { ...text, short: "n" },
    sbd_device: text,
    delay: text,
    crashdump: text,
  };
  const { values } = parseArgs({ args, options, strict: false });
  // Words without an action, such as --help, must not fence anybody.
  const given = Object.entries({ action: "metadata", ...values });
  return new Map(given.map(([name, value]) => [name, String(value)]));
}
