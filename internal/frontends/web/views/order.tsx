/** A daily command's preview, and what has come of it. */
import type { FC } from "hono/jsx";
import { shellWords } from "../../../foundations/base/mod.ts";
import type { OrderResult } from "../../../reports/status/mod.ts";
import { type Phrase, t } from "../frame.ts";
import { Page } from "../layout.tsx";
import { Order, sentenceOf, type Wish, wordsOf } from "../orders.tsx";
import { Card, Confirmation, Explanations, Said, Sentences, Time, Verdict } from "../parts.tsx";
import type { Tone } from "../summary.ts";
import { ForecastView } from "./forecast.tsx";

/** `fields` come back with the administrator's yes. */
export const PreviewView: FC<{
  wish: Wish;
  preview: OrderResult;
  fields: { plan: string; key: string };
}> = ({ wish, preview, fields }) => {
  const { refusals = [], questions = [], warnings = [] } = preview.gate ?? {};
  const { forecast, effects = [] } = preview.prediction ?? {};
  const isHarmful = refusals.length > 0;
  const isPossible = preview.ok || isHarmful;
  const title = isPossible ? sentenceOf(wish) : t("This cannot be done now");
  return (
    <Page title={t("Preview")}>
      <div>
        <h1>{title}</h1>
        <code>{shellWords(wordsOf(wish))}</code>
      </div>
      {!isPossible && (
        <Verdict tone="warning">
          <Sentences texts={(preview.error ?? "").split("\n")} />
        </Verdict>
      )}
      {isHarmful && (
        <Verdict tone="critical">
          <h2>{t("This can do harm")}</h2>
          <Explanations texts={refusals} />
        </Verdict>
      )}
      {questions.length + warnings.length > 0 && (
        <Verdict tone="warning">
          <Explanations texts={[...questions, ...warnings]} />
        </Verdict>
      )}
      {forecast && effects.length === 0 && (
        <ForecastView forecast={forecast} isDangerous={isHarmful} />
      )}
      <form class="card stack" method="post" action="/ui/order/do">
        <h2>{t("Nothing has been changed yet.")}</h2>
        <Sentences texts={[...(preview.changes?.[0]?.edits ?? []), ...effects]} />
        {isHarmful && (
          <label class="check">
            <input type="checkbox" name="force" value="yes" required />
            {t("I understand the harm, and want to go ahead all the same.")}
          </label>
        )}
        <Confirmation
          fields={{ ...wish, ...fields }}
          isDangerous={isHarmful}
          isPossible={isPossible}
        />
      </form>
    </Page>
  );
};

function gistOf(result: OrderResult | null): [Tone, Phrase] {
  if (result === null) return ["busy", "The cluster is carrying out the change"];
  if (result.ok) return ["ok", "Done"];
  return result.exitCode === 2
    ? ["warning", "Nothing was done"]
    : ["critical", "It has not ended as it should"];
}

/** `result` is null while the command runs. live.js replaces the part `outcome` alone, from `address`. */
export const OrderOutcomeView: FC<{ wish: Wish; result: OrderResult | null; address: string }> = ({
  wish,
  result,
  address,
}) => {
  const [tone, headline] = gistOf(result);
  const said = result === null ? [] : [...result.steps, ...result.messages];
  return (
    <Page title={t("Change")}>
      <code>{shellWords(wordsOf(wish))}</code>
      <div
        id="outcome"
        class="stack"
        aria-live="polite"
        data-address={address}
        data-busy={result === null ? "" : undefined}
      >
        <Verdict tone={tone}>
          <h1>{t(headline)}</h1>
          {result === null && <a href={address}>{t("Show the outcome")}</a>}
          {result !== null && (
            <Sentences texts={result.error?.split("\n") ?? result.steps.slice(-1)} />
          )}
        </Verdict>
        {said.length > 1 && (
          <details>
            <summary class="faint">{t("What the command printed")}</summary>
            <pre lang="en">{said.join("\n")}</pre>
          </details>
        )}
        <div class="row">
          <a class="button" href="/">
            {t("Watch the cluster")}
          </a>
          {result?.change !== undefined && <Order verb="undo" subject={String(result.change)} />}
        </div>
      </div>
    </Page>
  );
};

export const LastChanges: FC<Pick<OrderResult, "changes">> = ({ changes = [] }) =>
  changes.length === 0 ? null : (
    <Card title={t("The last changes")}>
      <ol class="list">
        {changes.toReversed().map(({ number, atMs, author, edits }) => (
          <li class="row spread">
            <div class="grow">
              <Said text={edits.join("; ")} />
              <small>
                {number} · <Time ms={atMs} /> · <Said text={author} />
              </small>
            </div>
            <Order verb="undo" subject={String(number)} />
          </li>
        ))}
      </ol>
    </Card>
  );
