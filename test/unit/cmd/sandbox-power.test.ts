import { expect, test } from "bun:test";
import { mkdirSync, symlinkSync } from "node:fs";
import { NODE_VARIABLE } from "../../../cmd/sandbox/node-mark.ts";
import { killNodes } from "../../../cmd/sandbox/process-table.ts";
import { scratch } from "../../harness/scratch.ts";

const at = scratch();

test.each([
  ["folder/node1", "link/node1", 1],
  ["link/node1", "folder/node1", 1],
  ["link/deleted/node1", "folder/deleted/node1", 1],
  ["folder/node1", "link/node2", 0],
])(
  "booted as %s, a power cut of %s ends %d",
  async (booted, cut, ended) => {
    mkdirSync(at("folder/node1"), { recursive: true });
    symlinkSync("folder", at("link"));
    await using child = Bun.spawn(["sh", "-c", "echo up; read never"], {
      env: { ...process.env, [NODE_VARIABLE]: at(booted) },
      stdin: "pipe",
    });
    await child.stdout.getReader().read();
    expect(killNodes(at(cut))).toBe(ended);
  },
  60_000,
);
