/** Name, type and description of each parameter. */
type Parameter = readonly [string, "string" | "second", string];

const PARAMETERS: readonly Parameter[] = [
  ["action", "string", "Fencing action"],
  ["plug", "string", "Name of the node's slot"],
  ["port", "string", "Another name of plug"],
  ["crashdump", "string", "If true, the node writes a crash dump instead of being reset"],
  ["delay", "second", "Seconds to wait before the poison pill is written"],
  ["sbd_device", "string", "The SBD disks, separated by semicolons; SBD_DEVICE if left out"],
  ["timeout_bypass", "string", "Accepted for compatibility; has no effect"],
];

export function fenceMetadata(): string {
  const parameters = PARAMETERS.map(
    ([name, type, about]) =>
      `<parameter name="${name}" unique="0" required="0">\n<content type="${type}" />\n` +
      `<shortdesc lang="en">${about}</shortdesc>\n</parameter>\n`,
  );
  const actions = "on off reboot status list monitor metadata validate-all"
    .split(" ")
    .map((name) => `<action name="${name}" />\n`);
  return `<?xml version="1.0" ?>
<resource-agent name="external/sbd" shortdesc="Fence agent for SBD disks">
<longdesc>Writes a poison pill into a node's mailbox on the shared disks, and waits until the node
must have obeyed it or been reset by its watchdog. SBD has to run on every node.</longdesc>
<parameters>
${parameters.join("")}</parameters>
<actions>
${actions.join("")}</actions>
</resource-agent>
`;
}
