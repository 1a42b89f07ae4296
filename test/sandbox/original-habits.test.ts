/** Command lines from scripts that were written for the originals. */
import { expect, setDefaultTimeout, test } from "bun:test";
import { toolShell } from "../harness/tool-shell.ts";

setDefaultTimeout(300_000);

test("the watchdog's device is created and changed without Pacemaker's agent", () => {
  const said = toolShell(`
    pcs -f cib.xml stonith create watchdog fence_watchdog pcmk_host_list=node1; echo $?
    pcs -f cib.xml stonith update watchdog pcmk_host_list=node2; echo $?`);
  expect(said).toBe("0\n0\n");
});

test("a lifetime may be written with capitals", () => {
  const said = toolShell(`export CIB_file=cib.xml
    crm_attribute -N node1 -l Forever -n site -v east; crm_attribute -N node1 -t nodes -n site -Gq`);
  expect(said).toBe("east\n");
});
