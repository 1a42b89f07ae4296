import { z } from "zod";

export const ProblemBody = z
  .object({
    layer: z
      .enum(["request", "access", "pcsd", "pcs", "engine", "ring"])
      .describe("The component that refused the request"),
    cause: z.string(),
    next: z.string().describe("What to do about it"),
    status: z.number().int().min(400).max(599),
  })
  .meta({ id: "Problem" });
export type ProblemBody = z.infer<typeof ProblemBody>;

/** Why a question has no answer. */
export class Problem extends Error {
  override name = "Problem";
  readonly body: ProblemBody;

  constructor(status: number, layer: ProblemBody["layer"], cause: string, next: string) {
    super(cause);
    this.body = { layer, cause, next, status };
  }
}

export type Absence = "stopped" | "silent" | "hidden";

export function absent(why: Absence): Problem {
  if (why === "hidden") {
    return new Problem(
      403,
      "access",
      "The ACLs hide the cluster's state from you",
      "Ask for a role that may read the nodes and the status.",
    );
  }
  const cause =
    why === "stopped"
      ? "The cluster is not running on this node"
      : "pacemakerd or corosync does not answer on this node";
  return new Problem(
    503,
    "engine",
    cause,
    "Ask another node, or start this one with pcs cluster start.",
  );
}

export function unknownName(kind: "node" | "resource", name: string): Problem {
  return new Problem(
    404,
    "request",
    `There is no ${kind} '${name}'`,
    "Check the name against the cluster's overview.",
  );
}

/** For a page that shows a refusal in the place of one of its parts. */
export async function orProblem<T>(work: () => Promise<T>): Promise<T | Problem> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof Problem) return error;
    throw error;
  }
}
