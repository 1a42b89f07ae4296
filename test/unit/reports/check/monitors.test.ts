import { expect, test } from "bun:test";
import { inspected } from "./cases.ts";

const primitive = (type: string, monitor?: string) =>
  `<primitive id="a" class="ocf" provider="heartbeat" type="${type}">
    <operations>${monitor ? `<op id="a-monitor" name="monitor" ${monitor}/>` : ""}</operations>
  </primitive>`;

test.each([
  ["Dummy", undefined, true],
  ["Dummy", 'interval="0"', true],
  ["Dummy", 'interval="0" enabled="0"', false],
  ["SAPStartSrv", 'interval="0" enabled="0"', false],
  ["SAPStartSrv", undefined, false],
])("%s with the monitor %p is told to get one: %p", (type, monitor, isTold) => {
  const { findings } = inspected({ resources: primitive(type, monitor) });
  expect(findings.some(({ kind }) => kind === "no-monitor")).toBe(isTold);
});
