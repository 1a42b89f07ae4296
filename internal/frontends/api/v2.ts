/** API v2: commands as tasks that are made, asked for and forgotten. */
import { z } from "zod";
import { Name, parseJson } from "./input.ts";
import { libraryCommands } from "./library.ts";
import { type CallerWorld, type Dialect, Route } from "./route.ts";
import type { Task } from "./tasks.ts";
import { reports } from "./v1.ts";
import type { CommandResult } from "./world.ts";

export function v2Failure(status: number, error: string, message: string | null): Response {
  return Response.json(
    { http_code: status, http_error: error, error_message: message },
    { status },
  );
}

export const v2: Dialect = {
  methods: ["POST"],
  read: (_query, body) => parseJson(body),
  unauthenticated: () => v2Failure(401, "Unauthorized", null),
  denied: () => v2Failure(403, "Forbidden", null),
  invalid({ path, message }) {
    return v2Failure(
      400,
      "Bad Request",
      path.length === 0 ? message : "The request body does not match the command's parameters.",
    );
  },
};

const missingKey = (key: string): string => `Required key "${key}" is missing in request body.`;

const Create = z
  .looseObject({}, "Malformed JSON data.")
  .refine((body) => "command_name" in body, missingKey("command_name"))
  .refine((body) => "params" in body, missingKey("params"))
  .pipe(
    z.object({
      command_name: z.string(),
      params: z.unknown(),
      options: z
        .object({ effective_username: Name.nullish(), effective_groups: z.array(Name).nullish() })
        .optional(),
    }),
  );

/** Whatever names no task is answered as a task that does not exist. */
const Ident = z.object({ task_ident: z.string() }).catch({ task_ident: "" });

function newTask(world: CallerWorld, { command_name, params }: z.infer<typeof Create>): Task {
  return {
    task_ident: world.uuid(),
    command: { command_name, params },
    reports: [],
    state: "EXECUTED",
    task_finish_type: "UNFINISHED",
    kill_reason: null,
    result: null,
  };
}

const failed = (why: string): CommandResult => ({ code: 1, stdout: "", stderr: `Error: ${why}` });

async function execute(caller: CallerWorld, input: z.infer<typeof Create>): Promise<CommandResult> {
  const { effective_username: user, effective_groups: groups } = input.options ?? {};
  const world = user ? caller.onBehalfOf(user, groups ?? caller.who.groups) : caller;
  const name = `${input.command_name.replace(/_list$/, "").replace(/[._]/g, "-")}/v1`;
  const command = Object.hasOwn(libraryCommands, name) ? libraryCommands[name] : undefined;
  const argv = command?.input.safeParse(input.params).data;
  if (command === undefined || argv === undefined) {
    return failed(`unknown command '${input.command_name}' or parameters`);
  }
  if (!world.may(command.right)) return failed("Permission denied");
  return world.run(argv);
}

function finish(task: Task, done: CommandResult): Task {
  task.reports = reports(done.stderr);
  task.result = done.code === 0 ? done.stdout : null;
  task.task_finish_type = done.code === 0 ? "SUCCESS" : "FAIL";
  task.state = "FINISHED";
  return task;
}

function missing(): Response {
  return v2Failure(404, "Not Found", "Task with this identifier does not exist.");
}

/** Each command needs its own right as well. */
export const v2Routes: Record<string, Route> = {
  create: new Route(v2, {
    right: "member",
    input: Create,
    handle(world, input) {
      const task = newTask(world, input);
      world.tasks.add(world.who.user, task);
      void execute(world, input)
        .catch((error: Error) => failed(error.message))
        .then((done) => finish(task, done));
      return { task_ident: task.task_ident };
    },
  }),
  run: new Route(v2, {
    right: "member",
    input: Create,
    handle: async (world, input) => finish(newTask(world, input), await execute(world, input)),
  }),
  result: new Route(
    { ...v2, methods: ["GET"], read: (query) => query },
    {
      right: "member",
      input: Ident,
      handle({ tasks, who }, { task_ident }) {
        const task = tasks.find(who.user, task_ident);
        if (task?.state === "FINISHED") tasks.forget(who.user, task_ident);
        return task ?? missing();
      },
    },
  ),
  kill: new Route(v2, {
    right: "member",
    input: Ident,
    handle({ tasks, who }, { task_ident }) {
      const task = tasks.find(who.user, task_ident);
      if (task === undefined) return missing();
      // Its command began at once and runs to its end: the result tells what it did.
      task.kill_reason = "USER";
      return { task_ident };
    },
  }),
};
