/** The demo's sandbox, driven by the commands that a user would type. */
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { out } from "../../internal/command-support/program/mod.ts";

const PATIENCE_MS = 120_000;

export class Stage {
  readonly #scratch = mkdtempSync(join(tmpdir(), "muster-demo-"));
  readonly #over = new AbortController();
  readonly dir = join(this.#scratch, "sandbox");

  /** Waits, so that it can be called as the process exits. */
  remove(): void {
    this.#over.abort();
    const words = [process.execPath, "sandbox", "down", "--dir", this.dir];
    // Detached: a second Ctrl-C must not stop it.
    const down = existsSync(this.dir) ? Bun.spawnSync(words, { detached: true }) : null;
    if (down?.success === false)
      throw new Error(`could not remove the demo's sandbox in ${this.dir}: ${down.stderr}`);
    rmSync(this.#scratch, { recursive: true, force: true });
  }

  /** What `muster sandbox VERB …` printed. Throws when it fails. */
  async sandbox(verb: string, ...words: string[]): Promise<string> {
    const child = Bun.spawn([process.execPath, "sandbox", verb, "--dir", this.dir, ...words], {
      cwd: existsSync(this.dir) ? this.dir : process.cwd(),
      stderr: "pipe",
      timeout: PATIENCE_MS,
      signal: this.#over.signal,
    });
    const said = (await Promise.all([child.stdout.text(), child.stderr.text()])).join("");
    if ((await child.exited) === 0) return said;
    throw new Error(`'muster sandbox ${[verb, ...words].join(" ")}' failed: ${said.trim()}`);
  }

  on(node: string, line: string): Promise<string> {
    return this.sandbox("exec", node, "--", "sh", "-c", line);
  }

  /** Runs a line as a terminal would show it. */
  async show(node: string, line: string): Promise<void> {
    out(`   ${node}# ${line}\n`);
    out((await this.on(node, line)).replace(/^(?=.)/gm, "   "));
  }

  async until(what: string, holds: () => boolean | Promise<boolean>): Promise<void> {
    const deadline = performance.now() + PATIENCE_MS;
    while (!(await holds())) {
      if (performance.now() > deadline) throw new Error(`timed out waiting until ${what}`);
      await Bun.sleep(100);
    }
  }

  /** All three nodes are online, and nothing is left to do. */
  async untilWhole(asked: string): Promise<void> {
    await this.until("all nodes are online", async () =>
      (await this.on(asked, "crm_mon -1")).includes("Online: [ node1 node2 node3 ]"),
    );
    await this.on(asked, "crm_resource --wait");
  }
}
