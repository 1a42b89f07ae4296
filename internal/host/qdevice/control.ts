/** The local socket of corosync-qdevice and corosync-qnetd: one word in, and the status out as JSON. */
import { chmodSync, mkdirSync, rmSync } from "node:fs";
import { connect, createServer } from "node:net";
import { dirname } from "node:path";
import { err, Limits, ok, type Result } from "../../foundations/base/mod.ts";
import { errnoOf } from "../os/mod.ts";

export type ControlRequest = "status" | "shutdown";

const ANSWER_MS = 10_000;

/** Only the daemon's user and root may connect. Resolves to the function that closes the socket. */
export async function serveControl(
  path: string,
  status: () => unknown,
  shutdown: () => void,
): Promise<() => void> {
  mkdirSync(dirname(path), { recursive: true, mode: 0o750 });
  rmSync(path, { force: true });
  const server = createServer((socket) => {
    socket.setTimeout(ANSWER_MS, () => socket.destroy());
    socket.on("error", () => socket.destroy());
    socket.once("data", (word: Buffer) =>
      socket.end(JSON.stringify(status()), () => {
        if (word.toString() === "shutdown\n") shutdown();
      }),
    );
  });
  server.maxConnections = Limits.qdeviceToolConnections;
  await new Promise<void>((resolve, reject) => server.listen(path, resolve).on("error", reject));
  chmodSync(path, 0o600);
  return () => server.close();
}

/** The error is the name of an errno. */
export function askControl<Status>(path: string, request: ControlRequest): Promise<Result<Status>> {
  return new Promise((resolve) => {
    const chunks: Buffer[] = [];
    const socket = connect(path, () => socket.write(`${request}\n`));
    socket.setTimeout(ANSWER_MS, () => {
      resolve(err("ETIMEDOUT"));
      socket.destroy();
    });
    socket.on("error", (error) => resolve(err(errnoOf(error))));
    socket.on("data", (chunk: Buffer) => chunks.push(chunk));
    socket.on("close", () => {
      try {
        resolve(ok(JSON.parse(Buffer.concat(chunks).toString()) as Status));
      } catch {
        resolve(err("EPROTO"));
      }
    });
  });
}
