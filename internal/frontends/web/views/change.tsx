import type { FC } from "hono/jsx";
import { escapeAttribute } from "../../../foundations/xml/mod.ts";
import type { Forecast, OrderResult, Outcome, ProblemBody } from "../../../reports/status/mod.ts";
import { commandLine, commandWords } from "../command-line.ts";
import type { Danger } from "../danger.ts";
import { t, useFrame } from "../frame.ts";
import { Page } from "../layout.tsx";
import { Confirmation, Refused, Sentences, Verdict } from "../parts.tsx";
import { ForecastView, Unknowns } from "./forecast.tsx";
import { LastChanges } from "./order.tsx";
import { ChangeOutcome } from "./outcome.tsx";

export const ChangeView: FC<{
  command: string;
  problem: ProblemBody | null;
  changes?: OrderResult["changes"];
}> = ({ command, problem, changes }) => (
  <Page title={t("Change")}>
    <div>
      <h1>{t("Change")}</h1>
      <p class="faint">{t("You see what a command would do before it runs.")}</p>
    </div>
    <form class="card stack" method="post" action="/ui/dry-run">
      {problem && <Refused problem={problem} />}
      <label>
        {t("A command of pcs")}
        <input
          class="command"
          name="command"
          value={command}
          placeholder="pcs resource move web node2"
          required
          autocomplete="off"
          autocapitalize="off"
          spellcheck={false}
        />
      </label>
      <p>
        <button class="primary" type="submit">
          {t("Dry run")}
        </button>
      </p>
    </form>
    <LastChanges changes={changes} />
  </Page>
);

const MASK = "********";

function withoutSecrets(text: string, secrets: string[]): string {
  return secrets
    .flatMap((secret) => [secret, escapeAttribute(secret)])
    .reduce(
      (rest, secret) =>
        rest.replace(new RegExp(`(?<=[="']|: |-> )${RegExp.escape(secret)}(?=["']|$)`, "gm"), MASK),
      text,
    );
}

/** `fields` come back with the administrator's yes. */
export const DryRunView: FC<{
  outcome: Outcome;
  danger: Danger | null;
  secrets: string[];
  fields: { command: string; plan: string; key: string };
}> = ({ outcome, danger, secrets, fields }) => {
  const words = commandWords(fields.command);
  const shown =
    secrets.length === 0
      ? fields.command
      : commandLine(words.map((word) => withoutSecrets(word, secrets)));
  const cluster = useFrame().cluster ?? "";
  const {
    forecast,
    configuration = [],
    files = [],
    effects = [],
    unknowns = [],
  } = outcome.prediction ?? {};
  const edits = [...configuration, ...files.flatMap(({ path, lines }) => [path, ...lines])];
  return (
    <Page title={t("Dry run")}>
      <div>
        <h1>{t("Dry run")}</h1>
        <code>{shown}</code>
      </div>
      {danger && (
        <Verdict tone="critical">
          <h2>{t("Dangerous")}</h2>
          <p>{t(...danger)}</p>
        </Verdict>
      )}
      {outcome.messages && (
        <Verdict tone="warning">
          <h2>{t("Messages from pcs")}</h2>
          <Sentences texts={outcome.messages.trim().split("\n")} />
        </Verdict>
      )}
      {forecast && <ForecastView forecast={forecast} isDangerous={danger !== null} />}
      <form class="card stack" method="post" action="/ui/do">
        <h2>{t("Nothing has been changed yet.")}</h2>
        <Printed {...outcome} messages="" />
        {effects.length > 0 && <p class="faint">{t("The command would:")}</p>}
        <Sentences texts={effects} />
        <Unknowns texts={unknowns.filter((text) => !forecast?.unknowns.includes(text))} />
        {edits.length > 0 && (
          <>
            <p class="faint">{t("Changes to the configuration")}</p>
            <pre>{withoutSecrets(edits.join("\n"), secrets)}</pre>
          </>
        )}
        {danger && (
          <label class="check">
            <input type="checkbox" name="understood" value="yes" required />
            {t("I understand the danger, and {0} is the cluster that I want to change.", cluster)}
          </label>
        )}
        <Confirmation fields={{ ...fields, shown }} isDangerous={danger !== null} />
      </form>
    </Page>
  );
};

/** The plan for a file. `fields` go to `action` with the administrator's yes. */
export const FileDryRunView: FC<{
  command: string;
  text: string;
  warnings: string[];
  forecast: Forecast | null;
  action: string;
  fields: Record<string, string>;
}> = ({ command, text, warnings, forecast, action, fields }) => (
  <Page title={t("Dry run")}>
    <div>
      <h1>{t("Dry run")}</h1>
      <code>{command}</code>
    </div>
    {warnings.length > 0 && (
      <Verdict tone="warning">
        <Sentences texts={warnings} />
      </Verdict>
    )}
    {forecast && <ForecastView forecast={forecast} />}
    <form class="card stack" method="post" action={action}>
      <h2>{t("Nothing has been changed yet.")}</h2>
      <pre lang="en">{text}</pre>
      <Confirmation fields={fields} />
    </form>
  </Page>
);

export const DoneView: FC<{ command: string; outcome: Outcome; sinceMs: number }> = ({
  command,
  outcome,
  sinceMs,
}) => (
  <Page title={t("Change")}>
    <code>{command}</code>
    <ChangeOutcome sinceMs={sinceMs} atRest={null} />
    <Printed {...outcome} />
    <p class="row">
      <a class="button" href="/">
        {t("Watch the cluster")}
      </a>
      <a class="button" href="/ui/configuration">
        {t("Back to the configuration")}
      </a>
    </p>
  </Page>
);

const LONGEST_OUTPUT = 200_000;

const Printed: FC<Outcome> = ({ output, messages }) => {
  const text = messages + output;
  return text === "" ? null : (
    <pre lang="en">
      {text.slice(0, LONGEST_OUTPUT)}
      {text.length > LONGEST_OUTPUT && "…"}
    </pre>
  );
};
