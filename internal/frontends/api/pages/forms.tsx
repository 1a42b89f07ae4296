/** The forms. Each makes a pcs command or a service's file, and leads into its dry run. */
import { z } from "zod";
import { orProblem, Problem } from "../../../reports/status/mod.ts";
import {
  commandLine,
  FORMS,
  type Form,
  FormInput,
  type FormName,
  FormView,
} from "../../web/mod.ts";
import { Word } from "../input.ts";
import { sharedQuery } from "../requests/query.ts";
import type { WebRequest } from "../requests/request.ts";
import { dryRunPage } from "./change.tsx";
import { overviewOf, type PageRoute, pageRoute, show } from "./page.tsx";
import { servicePage } from "./service.tsx";

const Address = z.object({
  form: z.enum(Object.keys(FORMS) as FormName[]),
  id: Word.max(1024).default(""),
  agent: Word.max(1024).default(""),
});
type Address = z.infer<typeof Address>;

async function buildForm(request: WebRequest, { form, id, agent }: Address): Promise<Form> {
  return FORMS[form]({
    overview: overviewOf(request),
    configuration: await sharedQuery(request, "settings", null),
    id,
    agent,
    agents: () => sharedQuery(request, "agents", null),
    describe: (name) => sharedQuery(request, "agent", name),
    properties: () => sharedQuery(request, "properties", null),
  });
}

function formPage(
  request: WebRequest,
  { form: name, id, agent }: Address,
  form: Form,
  input: FormInput | null = null,
  problem: Problem | null = null,
): Response {
  return show(
    request,
    <FormView
      form={form}
      path={`/ui/forms/${name}`}
      query={{ id, agent }}
      input={input}
      problem={problem?.body ?? null}
    />,
    problem?.body.status ?? 200,
  );
}

/** Without the `version` that a dry run has shown, it is that dry run. */
async function addService(
  request: WebRequest,
  fields: Record<string, string>,
  version: string,
): Promise<Response> {
  const [form, input] = [FORMS.service(), new FormInput(fields)];
  const page = await orProblem(() => servicePage(request, form.example!(input), version));
  const address = { form: "service", id: "", agent: "" } as const;
  return page instanceof Problem ? formPage(request, address, form, input, page) : page;
}

export const formRoutes: Record<string, PageRoute> = {
  "/ui/forms/{form}": pageRoute("GET", "write", Address, async (request, address) =>
    formPage(request, address, await buildForm(request, address)),
  ),
  "/ui/forms/service/do": pageRoute(
    "POST",
    "write",
    z.object({ version: Word.min(1) }).catchall(Word),
    (request, fields) => addService(request, fields, fields.version),
  ),
  "/ui/forms/{form}/dry-run": pageRoute(
    "POST",
    "write",
    Address.catchall(Word),
    async (request, fields) => {
      const form = await buildForm(request, fields);
      const input = new FormInput(fields);
      const { command } = form;
      if (form.example) return addService(request, fields, "");
      if (command === undefined) return formPage(request, fields, form);
      const secrets = form.sections
        .flatMap((section) => section.fields)
        .flatMap(({ name, type }) => (type === "password" ? input.get(name) : []));
      const page = await orProblem(async () =>
        dryRunPage(request, commandLine(command(input)), secrets),
      );
      return page instanceof Problem ? formPage(request, fields, form, input, page) : page;
    },
  ),
};
