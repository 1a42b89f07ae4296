/** The service `app` that moments are played on, and the judging of what each leaves behind. */
import { type Check, type Cluster, ensure } from "../../harness/checks.ts";
import { must, on, until } from "../../harness/machines.ts";
import { allOnline } from "../../harness/services.ts";
import { activeOn, faultsOfTrace, promotedOn, trace } from "./agent.ts";

export interface Moment {
  name: string;
  /** May say what it saw. */
  play: () => Promise<unknown> | string;
  /** Where the service runs afterwards, or a clone is promoted; null: wherever. */
  endsOn: string | null;
  clone?: boolean;
  /** The node that has to be fenced. */
  fences?: string;
  /** The administrator has its failure forgotten. */
  cleansUp?: boolean;
  /** Why the original ends otherwise. */
  differs?: string;
  spoils?: boolean;
}

export const admin = (line: string): string => must("node1", line);

export const TRACED = 'class="ocf" provider="lab" type="traced"';
export const setMeta = (name: string, value: string): string =>
  `crm_resource -r app --meta -p ${name} -v ${value}`;
export const MOVE_AWAY = `cibadmin -M -X '<rsc_location id="node2-Started" score="-INFINITY"/>'`;
export const DELETE = `cibadmin -D -A '//resources/*[@id="app"]'`;

export function pairs(kind: "meta" | "instance", values: Record<string, string>): string {
  const list = Object.entries(values).map(
    ([name, value]) => `<nvpair id="app-${name}" name="${name}" value="${value}"/>`,
  );
  return `<${kind}_attributes id="app-${kind}">${list.join("")}</${kind}_attributes>`;
}

export function primitive(inside = "", agent = TRACED): string {
  return `<primitive id="app" ${agent}>${inside}</primitive>`;
}

export function promotable(meta: Record<string, string> = {}): string {
  const set = pairs("meta", { promotable: "true", ...meta });
  return `<clone id="app">${set}<primitive id="instance" ${TRACED}/></clone>`;
}

/** The command that makes a resource which prefers node2, then node3. */
export function create(resource: string): string {
  const role = resource.startsWith("<clone") ? "Promoted" : "Started";
  const prefers = (node: string, score: number): string =>
    `<rsc_location id="${node}-${role}" rsc-pattern="^app" role="${role}" node="${node}" score="${score}"/>`;
  return `cibadmin -C -o constraints -X '<constraints>${prefers("node2", 100)}${prefers("node3", 50)}</constraints>' &&
    cibadmin -C -o resources -X '${resource}'`;
}

/** Not `crm_resource --wait`: the original's also waits for actions that are blocked for good. */
export async function idle(): Promise<void> {
  const line = `dc=$(crmadmin -D) seen=
    for i in $(seq 15); do
      sleep 0.7
      case $(crmadmin -S \${dc##* } 2>&1) in *S_IDLE*) [ "$seen" ] && exit 0; seen=yes;; *) seen=;; esac
    done; exit 1`;
  await until("the DC is idle", () => on("node1", line).ok, 150);
}

export async function start(resource: string): Promise<void> {
  admin(create(resource));
  await until("it runs", () => activeOn().includes("node2"), 60);
  await idle();
}

/** Failures in the trace for which the CIB has no entry. */
function unrecorded(): string[] {
  return trace()
    .filter((line) => line.endsWith(" end 1"))
    .map((line) => line.split(" "))
    .filter(([node, action]) => {
      const entry = `//node_state[@uname="${node}"]//lrm_rsc_op[@operation="${action}"][@rc-code="1"]`;
      return !on("node1", `cibadmin -Q -A '${entry}'`).ok;
    })
    .map(([node, action]) => `the failed ${action} on ${node} is not recorded`);
}

function judge(moment: Moment, cluster: Cluster): { outcome: string; right: boolean } {
  const { clone = false, endsOn, fences = "" } = moment;
  const where = (clone ? promotedOn() : activeOn()).join(" ");
  const fenced = cluster.fenced().map((line) => line.split(" ")[1]);
  // A node's history goes with its power.
  const forgotten = moment.cleansUp === true || fenced.length > 0;
  const faults = [...faultsOfTrace(clone), ...(forgotten ? [] : unrecorded())];
  const state = `${clone ? "promoted" : "runs"} on ${where || "none"}`;
  return {
    outcome: [state, `fenced: ${fenced.join(" ") || "nobody"}`, ...faults].join("; "),
    right: faults.length === 0 && fenced.join(" ") === fences && where === (endsOn ?? where),
  };
}

async function clear({ nodes }: Cluster): Promise<void> {
  const whole = (): boolean => {
    if (allOnline("node1", nodes.length)) return true;
    for (const node of nodes) on(node, "systemctl start corosync pacemaker");
    return false;
  };
  await until("all nodes are online", whole, 150);
  const made = '//resources/*[@id!="fence"] | //constraints/* | //nodes/node/*';
  admin(`rm -f /lab/hold-* /lab/fail-*; cibadmin -d --force -A '${made}'`);
  await idle();
  for (const node of activeOn()) must(node, "systemctl stop haproxy; rm -f /run/traced");
  admin("crm_resource --refresh");
}

/** The original is only observed: what it does is compared in the table. */
export function checkOf(moment: Moment): Check {
  const { name, spoils = false } = moment;
  const run = async (cluster: Cluster): Promise<string> => {
    admin(": >/lab/trace");
    const seen = await moment.play();
    await idle();
    const { outcome, right } = judge(moment, cluster);
    ensure(right || cluster.stack === "reference", `${outcome} (${trace().join(", ")})`);
    if (!spoils) await clear(cluster);
    return typeof seen === "string" ? `${seen}; ${outcome}` : outcome;
  };
  return { name, spoils, run };
}
