/** The commands of `sbd` that work on disks. Each resolves to whether it succeeded. */
import { randomUUID } from "node:crypto";
import { errOut, out } from "../../internal/command-support/program/mod.ts";
import {
  allocate,
  completeTimeouts,
  create,
  type DiskProgram,
  type Header,
  MESSAGES,
  nodeNameProblem,
  open,
  ping,
  readSlots,
  type Slot,
  timeoutsProblem,
} from "../../internal/engine/sbd/mod.ts";
import { printable } from "../../internal/foundations/base/mod.ts";
import { onEachDisk, sendMessage } from "./disks.ts";
import type { SbdOptions } from "./options.ts";

const LONGEST_FIELD = 256;

export function fail(text: string): false {
  errOut(`sbd: ${text}\n`);
  return false;
}

/** Prints what the program gives for each disk. `failed` is a line that other programs look for. */
async function printEach(
  options: SbdOptions,
  program: (path: string) => DiskProgram<string>,
  failed: (path: string) => string = () => "",
): Promise<boolean> {
  const results = await onEachDisk(options, program);
  for (const [path, result] of results) {
    if (result.ok) out(result.value);
    else errOut(`sbd: ${path} ${result.error}\n${failed(path)}`);
  }
  return results.every(([, result]) => result.ok);
}

export async function createCommand(options: SbdOptions): Promise<boolean> {
  const timeouts = completeTimeouts(options.timeouts);
  const problem = timeoutsProblem(timeouts);
  if (problem !== null) return fail(`${problem}. Nothing was written.`);
  const created = await printEach(options, function* (path) {
    const uuid = randomUUID();
    yield* create(timeouts, uuid);
    return (
      `Initializing device ${path}\n` +
      `Creating version 2.1 header on device ${path} (uuid: ${uuid})\n` +
      `Initializing 255 slots on device ${path}\n` +
      `Device ${path} is initialized.\n`
    );
  });
  if (created) out("If sbd is running on any node, restart the cluster there.\n");
  return created;
}

export function dumpCommand(options: SbdOptions): Promise<boolean> {
  return printEach(
    options,
    function* (path) {
      const fields = headerText(yield* open("read"));
      return `==Dumping header on disk ${path}\n${fields}==Header on disk ${path} is dumped\n`;
    },
    (path) => `==Header on disk ${path} NOT dumped\n`,
  );
}

function headerText({ uuid, slots, sectorSize, timeouts }: Header): string {
  const fields = [
    ["Header version", uuid === null ? "2.0" : "2.1"],
    ...(uuid === null ? [] : [["UUID", uuid]]),
    ["Number of slots", `${slots}`],
    ["Sector size", `${sectorSize}`],
    ...Object.entries(timeouts).map(([name, seconds]) => [`Timeout (${name})`, `${seconds}`]),
  ];
  return fields.map(([name = "", value]) => `${name.padEnd(19)}: ${value}\n`).join("");
}

export function listCommand(options: SbdOptions): Promise<boolean> {
  return printEach(
    options,
    function* () {
      return (yield* readSlots(yield* open("read"))).map(slotLine).join("");
    },
    (path) => `== disk ${path} unreadable!\n`,
  );
}

function slotLine({ index, owner, mail }: Slot): string {
  const [name, sender] = [owner, mail.sender].map((text) => printable(text, LONGEST_FIELD));
  return `${index}\t${name}\t${mail.message ?? "undefined"}\t${sender}\n`;
}

export async function allocateCommand(options: SbdOptions, given: string): Promise<boolean> {
  const node = nodeName(options, given);
  const problem = nodeNameProblem(node);
  if (problem !== null) return fail(problem);
  return printEach(options, function* (path) {
    let text = `Trying to allocate slot for ${node} on device ${path}.\n`;
    yield* allocate(yield* open("write"), node, (slot) => {
      text += `slot ${slot} is unused - trying to own\n`;
    });
    return `${text}Slot for ${node} has been allocated on ${path}.\n`;
  });
}

export async function messageCommand(
  options: SbdOptions,
  given: string,
  word: string,
): Promise<boolean> {
  const message = MESSAGES.find((each) => each === word);
  if (message === undefined)
    return fail(`'${word}' is not an SBD message: use ${MESSAGES.join(", ")}`);
  const mail = { node: nodeName(options, given), message, sender: options.node };
  const { delivered, failures } = await sendMessage(options, mail);
  for (const failure of failures) fail(failure);
  return delivered || fail("the message was not delivered: it must reach more than half the disks");
}

/** Like the original, it also succeeds when the node does not answer. */
export function pingCommand(options: SbdOptions, given: string): Promise<boolean> {
  const node = nodeName(options, given);
  return printEach(options, function* (path) {
    if (!(yield* ping(node, options.node))) fail(`${node} did not answer on ${path}`);
    return "";
  });
}

function nodeName(options: SbdOptions, given: string): string {
  return given === "LOCAL" ? options.node : given;
}
