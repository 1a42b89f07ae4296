/** Pacemaker drops a message that is not well-formed, and its tool then waits for ever. */
import { expect, test } from "bun:test";
import { LrmdRequests } from "../../../../internal/engine/node/remote/lrmd/requests.ts";
import { extension } from "../../../../internal/engine/node/remote/lrmd/xml.ts";

function sent(inner: string): string {
  let payload = "";
  new LrmdRequests((text) => (payload = text)).send("ipc_fwd", {}, inner);
  return /^<lrmd_command[^>]*>(.*)<\/lrmd_command>$/s.exec(payload)![1]!;
}

test.each([
  ["<!-- stop it with --force -->", "<!-- stop it with - -force -->"],
  ["<!---- web ---->", "<!--- - web - - -->"],
  ["<!-- a-b --><c/><!--\x07-->", "<!-- a-b --><c/><!--\ufffd-->"],
  ['<c d="--\uffff"/>', '<c d="--\ufffd"/>'],
])("%j of a CIB is sent as %j", (stored, expected) => {
  expect(sent(`<cib>${stored}</cib>`)).toBe(`<cib>${expected}</cib>`);
});

test("muster's own daemon gets the CIB as it is", () => {
  const own = extension({ cib: "<!-- --force \uffff -->" });
  expect(sent(own)).toBe(own);
});
