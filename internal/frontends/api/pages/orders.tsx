/** The page's buttons run the daily commands themselves, in the caller's name, and so pass the same gate. */
import { z } from "zod";
import { Id, type OrderResult, orProblem, Problem } from "../../../reports/status/mod.ts";
import {
  ORDERS,
  OrderOutcomeView,
  PreviewView,
  type Verb,
  type Wish,
  wordsOf,
} from "../../web/mod.ts";
import { parseJson } from "../input.ts";
import { digestOf } from "../requests/command.ts";
import { notGranted, type WebRequest } from "../requests/request.ts";
import { livePage, type PageRoute, pageRoute, requireChange, show } from "./page.tsx";
import { planOf } from "./plan.ts";

const Argument = Id.regex(/^[^-\0][^\0]*$/, "is no name");
export const GivenWish = z.object({
  verb: z.enum(Object.keys(ORDERS) as Verb[]),
  subject: Argument,
  node: Argument.or(z.literal("")).default(""),
});
const Agreed = GivenWish.extend({ plan: Id, key: Id, force: z.literal("yes").optional() });

/** A command that ends within this time is shown with its outcome at once. */
const PATIENCE_MS = 500;

const NO_RESULT = "The command has ended without a result. The overview shows what is true now.";

async function run(request: WebRequest, words: string[]): Promise<OrderResult> {
  const { code, stdout, stderr } = await request.run([...words, "--json"]);
  const result = parseJson(stdout) as OrderResult | undefined;
  if (result?.steps !== undefined) return result;
  request.log.write("error", `'${words.join(" ")}' has ended with ${code}: ${stderr}`);
  return failure(1, NO_RESULT);
}

function failure(exitCode: number, error: string): OrderResult {
  return { ok: false, exitCode, error, steps: [], messages: [] };
}

function requireRight(request: WebRequest, { verb }: Pick<Wish, "verb">): void {
  requireChange(request);
  if (!request.may(ORDERS[verb].right ?? "write")) throw notGranted();
}

/** What is refused can only be done with `--force`, and that can change the plan. */
async function previewOf(request: WebRequest, wish: Wish): Promise<OrderResult> {
  const words = [...wordsOf(wish), "--dry-run"];
  const plain = await run(request, words);
  if (!plain.gate?.refusals.length) return plain;
  return { ...(await run(request, [...words, "--force"])), gate: plain.gate };
}

/** What the administrator agrees to. The values of an objection, such as a replica's lag, can differ from run to run. */
function agreementOf({ prediction = null, gate }: OrderResult): string {
  const objections = [...(gate?.refusals ?? []), ...(gate?.questions ?? [])];
  const forecastOnly = prediction && { ...prediction, configuration: [] };
  return digestOf([planOf({ prediction: forecastOnly }), objections.map(({ code }) => code)]);
}

export async function previewPage(request: WebRequest, wish: Wish): Promise<Response> {
  requireRight(request, wish);
  const preview = await previewOf(request, wish);
  const fields = { plan: agreementOf(preview), key: request.uuid() };
  return show(request, <PreviewView {...{ wish, preview, fields }} />);
}

/** None for a user who may not undo them. */
export async function lastChanges(request: WebRequest): Promise<OrderResult["changes"]> {
  const refusal = await orProblem(async () => requireRight(request, { verb: "undo" }));
  return refusal ? [] : (await run(request, ["muster", "undo", "--list"])).changes;
}

async function carryOut(request: WebRequest, agreed: z.infer<typeof Agreed>): Promise<OrderResult> {
  if (agreementOf(await previewOf(request, agreed)) !== agreed.plan) {
    const error =
      "The cluster has changed since the preview. Press the button again for a new one.";
    return failure(2, error);
  }
  const words = [...wordsOf(agreed), agreed.force ? "--force" : []].flat();
  request.log.write("info", `${request.who.user} runs ${words.join(" ")}`);
  return run(request, [...words, "--yes"]);
}

function addressOf({ verb, subject, node, key }: Wish & { key: string }): string {
  return `/ui/order/outcome?${new URLSearchParams({ verb, subject, node, key })}`;
}

function keyOf({ who }: WebRequest, { verb, subject, node, key }: Wish & { key: string }): string {
  return digestOf([who, key, verb, subject, node]);
}

export const orderRoutes: Record<string, PageRoute> = {
  "/ui/order": pageRoute("POST", "write", GivenWish, previewPage),
  // A restart takes minutes, so the command goes on while the browser follows it. A second press starts nothing.
  "/ui/order/do": pageRoute("POST", "write", Agreed, (request, agreed) => {
    requireRight(request, agreed);
    const failed = ({ message }: Error): OrderResult => failure(1, message);
    void request.orders.take(keyOf(request, agreed), () => carryOut(request, agreed).catch(failed));
    return new Response(null, { status: 303, headers: { location: addressOf(agreed) } });
  }),
  "/ui/order/outcome": livePage(GivenWish.extend({ key: Id }), async (_, given, request) => {
    const running = request.orders.find(keyOf(request, given));
    if (running === undefined)
      throw new Problem(
        404,
        "request",
        "This node no longer knows the outcome of that command",
        "The overview shows what is true now.",
      );
    const result = await Promise.race([running, Bun.sleep(PATIENCE_MS).then(() => null)]);
    return <OrderOutcomeView wish={given} result={result} address={addressOf(given)} />;
  }),
};
