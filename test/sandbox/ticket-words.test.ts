import { expect, setDefaultTimeout, test } from "bun:test";
import { SMALL_CIB, toolShell } from "../harness/tool-shell.ts";

setDefaultTimeout(300_000);

test("a ticket with granted=yes is not cleaned up without --force", () => {
  const status = '<status><tickets><ticket_state id="t" granted="yes"/></tickets></status>';
  const files = { "cib.xml": SMALL_CIB.replace("<status/>", status) };
  const lines = "CIB_file=cib.xml crm_ticket -t t --cleanup; grep -c ticket_state cib.xml";
  const said = toolShell(lines, files);
  expect(said).toContain("--force");
  expect(said).toEndWith("\n1\n");
});
