import { expect, test } from "bun:test";
import { once } from "node:events";
import { Feed } from "../../../../internal/frontends/api/requests/feed.ts";
import { judge } from "../../../../internal/reports/status/mod.ts";
import { madeUpFacts } from "../../../harness/overview.ts";
import { madeUpMachine } from "../../../harness/pcsd-world.ts";

test("the last word of a process that hangs does not stand, and another takes its place", async () => {
  const { world } = madeUpMachine();
  world.follow = async function* (_, signal) {
    yield JSON.stringify(judge(madeUpFacts()));
    await once(signal, "abort");
  };
  const feed = new Feed(world, { user: "ann", groups: [] }, 50);
  const afterChange = async (): Promise<string> => {
    await new Promise<void>((wake) => feed.watchers.add(wake));
    return (await feed.overview()).engine;
  };
  expect([await afterChange(), await afterChange()]).toEqual(["silent", "running"]);
  feed.end();
}, 10_000);
