import { expect, spyOn, test } from "bun:test";
import { mkdirSync, readFileSync, symlinkSync } from "node:fs";
import { NODE_VARIABLE } from "../../../internal/command-support/sandbox/node-mark.ts";
import { killNodes } from "../../../internal/command-support/sandbox/process-table.ts";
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

const FIRST_THREAD_ENDS = `
  import { dlopen } from "bun:ffi";
  import { markAsNode } from "${import.meta.dir}/../../../internal/command-support/sandbox/node-mark.ts";
  markAsNode(process.argv[1]);
  const { symbols } = dlopen("libc.so.6", { syscall: { args: ["i64", "i64"] } });
  const SYS_EXIT = process.arch === "x64" ? 60 : 93;
  new Worker("data:text/javascript,postMessage(0); Bun.sleepSync(60000)").onmessage = () =>
    symbols.syscall(SYS_EXIT, 0);`;

test("a power cut ends a process that lives on without its first thread", async () => {
  const child = Bun.spawn([process.execPath, "-e", FIRST_THREAD_ENDS, at("node1")]);
  try {
    while (!readFileSync(`/proc/${child.pid}/stat`, "utf8").includes(") Z ")) await Bun.sleep(100);
    expect(killNodes(at("node1"))).toBe(1);
  } finally {
    child.kill("SIGKILL");
  }
}, 60_000);

test("no process of a sandbox node outlives another one when the power is cut", async () => {
  const root = `/nonexistent/power-cut-${process.pid}`;
  // The last process waits for the end of the first.
  const script = `sleep 600 | {
    exec 3<&0
    (echo ready; read line <&3; echo noticed) &
    wait
  }`;
  const { stdout } = Bun.spawn(["sh", "-c", script], {
    env: { PATH: process.env["PATH"], [NODE_VARIABLE]: root },
    detached: true,
  });
  // As on a busy machine, the others get time to react after each signal.
  const kill = process.kill.bind(process);
  using _slowly = spyOn(process, "kill").mockImplementation((pid, signal) => {
    const sent = kill(pid, signal);
    Bun.sleepSync(100);
    return sent;
  });
  let output = "";
  for await (const chunk of stdout) {
    output += Buffer.from(chunk);
    killNodes(root);
  }
  expect(output).toBe("ready\n");
});
