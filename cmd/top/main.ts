import { PATIENT } from "../../internal/command-support/cluster/mod.ts";
import {
  complainAs,
  form,
  JSON_OPTION,
  out,
  ownCommand,
  printJson,
} from "../../internal/command-support/program/mod.ts";
import { ExitCode } from "../../internal/foundations/base/mod.ts";
import { callEngine, shutOut } from "../../internal/host/clients/mod.ts";
import {
  overviews,
  readCheckedOverview,
  screenLines,
  withRecent,
} from "../../internal/operations/status/mod.ts";

/** The second screen, without cursor or wrapping; and back. */
const ENTER = "\x1b[?1049h\x1b[?25l\x1b[?7l";
const LEAVE = "\x1b[?7h\x1b[?25h\x1b[?1049l";

/** With Ctrl-C and Ctrl-D. */
const QUIT_KEYS = ["q", "Q", "\x03", "\x04"];

export const main = ownCommand({
  forms: {
    "": form({
      about: `Shows whether all is well, what to do if not, and what runs where. It follows the cluster until
you press q.`,
      options: {
        once: {
          type: "boolean",
          description: "print everything once and end; the default without a terminal",
        },
        ...JSON_OPTION,
      },
      document: async () => (await import("../../internal/reports/status/mod.ts")).Overview,
      run: ({ once, json }) => show(once === true, json === true),
    }),
  },
  examples: { "muster top": "watch the cluster during a failover" },
  exitCodes: {
    0: "it was shown, whatever the cluster's health",
    64: "a wrong command line",
    102: "the cluster cannot be reached",
  },
  usageCode: 64,
});

async function show(once: boolean, json: boolean): Promise<number> {
  const info = await callEngine("info", {}, PATIENT);
  if (!info.ok && shutOut(info.error)) {
    complainAs("top", "permission denied; run it as root or a member of haclient");
    return ExitCode.DISCONNECT;
  }
  const { stdin, stdout, env } = process;
  if (!once && !json && stdin.isTTY && stdout.isTTY && env["TERM"] !== "dumb") return live();
  const overview = await withRecent(await readCheckedOverview());
  if (json) printJson(overview);
  else out(`${screenLines(overview, Infinity).join("\n")}\n`);
  return overview.engine === "running" ? 0 : ExitCode.DISCONNECT;
}

async function live(): Promise<number> {
  const quit = Promise.withResolvers<void>();
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => quit.resolve());
  process.stdin
    .setRawMode(true)
    .on("data", (keys) => QUIT_KEYS.some((key) => keys.includes(key)) && quit.resolve());
  out(ENTER);
  try {
    await Promise.race([quit.promise, draw()]);
    return 0;
  } finally {
    out(LEAVE);
    process.stdin.setRawMode(false);
  }
}

async function draw(): Promise<void> {
  for await (const overview of overviews()) {
    out(`\x1b[H${screenLines(overview, process.stdout.rows || 24).join("\x1b[K\r\n")}\x1b[J`);
  }
}
