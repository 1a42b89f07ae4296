import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir, userInfo } from "node:os";
import { join } from "node:path";
import type {
  AgentCatalog,
  CibStore,
  Invocation,
  PcsEnvironment,
} from "../../administration/pcs/mod.ts";
import { BOOTH_FOLDER } from "../../administration/pcs/mod.ts";
import { decodeText, err, Limits, ok, type Result, unhidden } from "../../foundations/base/mod.ts";
import { withFileHistory } from "../../host/daemon/mod.ts";
import { writeAtomic, writeKeepingAccess } from "../../host/files/mod.ts";
import {
  accountOf,
  giveToCluster,
  localOffset,
  namedCaller,
  Paths,
  rootPrefix,
  underRoot,
} from "../../host/os/mod.ts";
import { cibPath, xmlText } from "../crm/mod.ts";
import { nodeAccess } from "../peers/mod.ts";
import {
  ask,
  askLogin,
  atTerminal,
  author,
  fileErrorText,
  fileKind,
  readStdinBytes,
  sayOnInterrupt,
  writeUserFile,
} from "../program/mod.ts";
import { fileCib } from "./file-cib.ts";
import { attempt, listFolder, readBytes, readText, textFile } from "./files.ts";
import { liveCib } from "./live-cib.ts";
import { serviceControl } from "./services.ts";
import { isInstalled, runTool, runToolAgainst, runToolOnCopy, simulateCib } from "./tools.ts";

/** What the verbs may know and touch, on this machine. */
export function makeEnvironment(invocation?: Invocation): PcsEnvironment {
  const { cibFile = null, corosyncConf: named = null, line } = invocation ?? {};
  // `cluster setup --local` of pcs 0.9 means this node's file, which in a sandbox is not the host's.
  const isOwn = line?.deprecation != null && named === Paths.corosyncConf;
  const corosyncConf = isOwn ? underRoot(Paths.corosyncConf) : named;
  return {
    cib: cibStore(cibFile),
    corosyncConf:
      corosyncConf === null
        ? textFile(underRoot(Paths.corosyncConf), true)
        : textFile(corosyncConf, false),
    agents: lazyAgents(),
    nowMs: Date.now(),
    offsetAt: localOffset,
    user: {
      // A sandbox's owner stands for root there.
      isRoot: process.getuid?.() === 0 || rootPrefix() !== "",
      get atTerminal(): boolean {
        return atTerminal();
      },
    },
    columns: null,
    variable: (name) => process.env[name] ?? null,
    readFile: async (path) => readText(path),
    systemFile: async (path) => readText(underRoot(path)),
    fileBytes: async (path) => readBytes(path),
    systemBytes: async (path) => readBytes(underRoot(path)),
    systemFolder: async (path) => listFolder(underRoot(path)),
    xmlFile: async (path) => readText(path, xmlText),
    fileKind,
    writeFile: async (path, content, secretMode) =>
      attempt(() => writeUserFile(path, content, secretMode)),
    writeSystemFile: async (path, content, mode) =>
      attempt(() => writeSystemFile(path, content, mode)),
    uuid: () => crypto.randomUUID(),
    resolves,
    stdin: () => decodeText(readStdinBytes(Limits.xmlBytes) ?? Buffer.alloc(0)),
    service: serviceState,
    serviceControl,
    machineFacts: async () => (await import("./machine.ts")).machineFacts(),
    agentsOn: async (node, agents) => (await import("../peers/mod.ts")).askAgents(node, agents),
    removeAll: async (path) => rmSync(underRoot(path), { recursive: true, force: true }),
    nodes: nodeAccess(Number(invocation?.options.value("--request-timeout") ?? "60") * 1000),
    archive: {
      pack: async (entries, path) => (await import("./archive.ts")).archive.pack(entries, path),
      bytes: async (entries) => (await import("./archive.ts")).archive.bytes(entries),
      unpack: async (path) => (await import("./archive.ts")).archive.unpack(path),
    },
    edit: editText,
    ask,
    askLogin,
    sayOnInterrupt,
    tool: (argv, stdin = "") => runTool(argv, stdin, cibFile),
    toolOnCopy: runToolOnCopy,
    toolAgainst: runToolAgainst,
    isInstalled,
    caller: () => namedCaller() ?? (cibFile === null ? accountOf(userInfo().uid) : null),
    simulate: simulateCib,
  };
}

function writeSystemFile(path: string, content: string | Uint8Array, mode?: number): void {
  withFileHistory(author(), () => replaceFile(path, content, mode));
}

function replaceFile(path: string, content: string | Uint8Array, mode?: number): void {
  // It may hold a secret, for which its owner has closed it to others.
  if (path === Paths.corosyncConf) return writeKeepingAccess(underRoot(path), content, 0o644);
  // The original's daemons, should they come back, and booth read these as hacluster.
  const isBoothKey = path.startsWith(`${BOOTH_FOLDER}/`) && !path.endsWith(".conf");
  const isClusters = path === Paths.cibFile || path === Paths.pacemakerAuthkey || isBoothKey;
  writeAtomic(underRoot(path), content, mode, isClusters ? giveToCluster : undefined);
}

function cibStore(named: string | null): CibStore {
  if (named !== null) return fileCib(named);
  const standIn = cibPath();
  return standIn === null ? liveCib() : fileCib(standIn, true);
}

async function resolves(host: string): Promise<boolean> {
  const { lookup } = await import("node:dns/promises");
  return lookup(host).then(
    () => true,
    () => false,
  );
}

/** Asks systemd; where there is none (in a sandbox), the sockets that the services hold. */
async function serviceState(name: string): ReturnType<PcsEnvironment["service"]> {
  if (rootPrefix() === "" && existsSync("/run/systemd/system")) {
    const { serviceState: ask } = await import("../../host/systemd/mod.ts");
    return { running: false, enabled: false, ...(await ask(name)), known: true };
  }
  const sockets: Record<string, string> = {
    corosync: Paths.ringSocket,
    pacemaker: Paths.engineSocket,
  };
  const socket = sockets[name];
  const running = socket !== undefined && existsSync(underRoot(socket));
  return { running, enabled: false, known: false };
}

async function editText(editor: string, text: string): Promise<Result<Uint8Array, string>> {
  const folder = mkdtempSync(join(tmpdir(), "pcs-edit-"));
  const path = join(folder, "cib.pcs");
  try {
    writeFileSync(path, text, { mode: 0o600 });
    const child = Bun.spawn([editor, path], {
      env: unhidden(process.env),
      stdio: ["inherit", "inherit", "inherit"],
    });
    await child.exited;
    return ok(readFileSync(path));
  } catch (error) {
    return err(fileErrorText(error));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** The catalog is loaded when it is asked: most verbs do without, and are the quicker for it. */
function lazyAgents(): AgentCatalog {
  const load = async () => (await import("./agents.ts")).agentCatalog;
  return {
    metadata: async (name) => (await load()).metadata(name),
    standards: async () => (await load()).standards(),
    providers: async () => (await load()).providers(),
    types: async (place) => (await load()).types(place),
    validate: async (name, parameters) => (await load()).validate(name, parameters),
  };
}
