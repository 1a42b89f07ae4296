import { expect, test } from "bun:test";
import { likelyMistakes } from "../../../../internal/foundations/cib/mod.ts";
import { parseXml } from "../../../../internal/foundations/xml/mod.ts";

test.each([
  [10_000, []],
  [10_001, ["many", "box"]],
])("%i instances", (count, named) => {
  const resources = `<clone id="many"><meta_attributes id="m"><nvpair id="n" name="clone-max" value="${count}"/></meta_attributes></clone>
    <bundle id="box"><podman image="none" replicas="${count}"/></bundle>`;
  const parsed = parseXml(`<resources>${resources}</resources>`);
  expect(parsed.ok && likelyMistakes(parsed.value)).toEqual(
    named.map((id) => expect.stringMatching(new RegExp(`^${id}: .*limit of 10000`))),
  );
});
