import { isUtf8 } from "node:buffer";
import { writeSync } from "node:fs";
import { ToolError } from "../../internal/command-support/crm/mod.ts";
import { runTool } from "../../internal/command-support/pcs/mod.ts";
import { ExitCode } from "../../internal/foundations/base/mod.ts";
import { readSecret, SECRET } from "../../internal/host/agents/mod.ts";
import { removeScript, storeScript } from "./files.ts";
import { runEverywhere } from "./peers.ts";

/** One parameter of a resource. The CIB never points to a file that a member lacks. */
export class Secret {
  readonly #resource: string;
  readonly #name: string;
  /** What the CIB has for it; null when the CIB is to be left alone. */
  #configured: string | null = null;

  private constructor(resource: string, name: string) {
    this.#resource = resource;
    this.#name = name;
  }

  static async find(resource: string, name: string, filesOnly: boolean): Promise<Secret> {
    const unfit = [resource, name].find((word) => /^$|^\.|\//.test(word));
    if (unfit !== undefined)
      throw new ToolError(
        ExitCode.USAGE,
        `'${unfit}' is not a valid name of a resource or parameter`,
      );
    const secret = new Secret(resource, name);
    if (filesOnly) return secret;
    // Agents look for their files under the primitive's name.
    if (/<(\w+)/.exec(await secret.#tool("--query-xml"))?.[1] !== "primitive") {
      throw new ToolError(
        ExitCode.USAGE,
        `${resource} is not a primitive resource: name the resource inside it`,
      );
    }
    secret.#configured = (await secret.#tool("-g", name)).replace(/\n$/, "");
    return secret;
  }

  async set(value: string = prompt("Enter value:") ?? ""): Promise<void> {
    if (value === "") throw this.#refusal(ExitCode.USAGE, "needs a value");
    if (value.includes("\uFFFD")) throw this.#refusal(ExitCode.USAGE, "needs a value in UTF-8");
    if (![null, "", SECRET, value].includes(this.#configured)) {
      throw this.#refusal(
        ExitCode.CONFIG,
        "has another value in the CIB: stash or delete it first",
      );
    }
    await runEverywhere(storeScript(this.#resource, this.#name, value));
    if (this.#configured !== null) await this.#tool("-p", this.#name, "-v", SECRET);
  }

  get(): void {
    writeSync(1, Buffer.concat([this.check(), Buffer.from("\n")]));
  }

  check(): Buffer {
    if ((this.#configured ?? SECRET) !== SECRET)
      throw this.#refusal(ExitCode.CONFIG, "is not set as secret");
    return this.#read(ExitCode.OSFILE);
  }

  async stash(): Promise<void> {
    const value = this.#needCib();
    if (value === "") throw this.#refusal(ExitCode.NOSUCH, "has no value to stash");
    if (value === SECRET) throw this.#refusal(ExitCode.EXISTS, "is already set as secret");
    await this.set(value);
  }

  async unstash(): Promise<void> {
    this.#needCib();
    const value = this.#read(ExitCode.NOSUCH);
    if (!isUtf8(value)) throw this.#refusal(ExitCode.CONFIG, "is not UTF-8, which the CIB needs");
    await this.#tool("-p", this.#name, `--parameter-value=${value}`);
    await runEverywhere(removeScript(this.#resource, this.#name));
  }

  async delete(): Promise<void> {
    if (this.#configured !== null) await this.#tool("-d", this.#name);
    await runEverywhere(removeScript(this.#resource, this.#name));
  }

  #needCib(): string {
    if (this.#configured === null)
      throw this.#refusal(
        ExitCode.USAGE,
        "cannot be stashed or unstashed with -C, because that changes the configuration; leave out -C",
      );
    return this.#configured;
  }

  #read(codeIfMissing: number): Buffer {
    try {
      return readSecret(this.#resource, this.#name);
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException;
      throw this.#refusal(
        code === undefined ? ExitCode.DIGEST : codeIfMissing,
        `cannot be read here: ${message}`,
      );
    }
  }

  async #tool(...words: string[]): Promise<string> {
    const { code, stdout, stderr } = await runTool(
      ["crm_resource", "-r", this.#resource, ...words],
      "",
      null,
    );
    if (code === ExitCode.OK) return stdout;
    throw new ToolError(code === ExitCode.DISCONNECT ? ExitCode.UNAVAILABLE : code, stderr.trim());
  }

  #refusal(code: number, why: string): ToolError {
    return new ToolError(code, `resource ${this.#resource} parameter ${this.#name} ${why}`);
  }
}
