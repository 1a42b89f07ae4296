import type { Child, FC } from "hono/jsx";
import { shell } from "../../../foundations/base/mod.ts";
import { aboutOf } from "../../../reports/check/mod.ts";
import { type Finding, messagesOf } from "../../../reports/status/mod.ts";
import { inLanguage, t, useFrame } from "../frame.ts";
import { Action, addressOf, Explanations } from "../parts.tsx";
import { causeFirst, findingText } from "../summary.ts";

const SHOWN = 4;
const FOLDED = 30;

/** More findings of one kind than this are folded below the first of them. */
const MOST_ALIKE = 3;

export const Findings: FC<{ findings: Finding[] }> = ({ findings }) => {
  const kinds = [...Map.groupBy(causeFirst(findings), ({ kind }) => kind).values()];
  const items = kinds.flatMap((alike) =>
    alike.length > MOST_ALIKE ? item(alike[0]!, alike.slice(1)) : alike.map((each) => item(each)),
  );
  return (
    <section class="card stack" hidden={findings.length === 0}>
      <h2>{t(findings[0]?.severity === "notice" ? "Notices" : "What to do")}</h2>
      <ul class="list">{items.slice(0, SHOWN)}</ul>
      {items.length > SHOWN && (
        <details>
          <summary class="faint">{t("{0} more", items.length - SHOWN)}</summary>
          <ul class="list">{items.slice(SHOWN, SHOWN + FOLDED)}</ul>
        </details>
      )}
    </section>
  );
};

const Alike: FC<{ findings: Finding[] }> = ({ findings }) => (
  <details>
    <summary class="faint">{t("The same finding for {0} more", findings.length)}</summary>
    <p class="row">
      {findings.slice(0, FOLDED).map((each) => (
        <a href={addressAbout(each) ?? "/"}>{each.subject}</a>
      ))}
      {findings.length > FOLDED && "…"}
    </p>
  </details>
);

function addressAbout(finding: Finding): string | null {
  const about = aboutOf(finding);
  if (about === "cluster") return null;
  return about === "fencing" ? "/ui/fencing" : addressOf(about, finding.subject);
}

function item(finding: Finding, alike: Finding[] = []): Child {
  const { severity, subject, detail, command, fix } = finding;
  const { effect, next, detail: coded } = messagesOf(finding);
  const address = addressAbout(finding);
  // A sandbox's nodes have no pcsd that could start them.
  const boot = useFrame().inSandbox && command[0] === "cluster" && command[1] === "start";
  const text = <strong>{findingText(finding)}</strong>;
  return (
    <li class={`finding ${severity}`}>
      <div>
        {address === null ? text : <a href={address}>{text}</a>}
        {detail && <Explanations texts={[coded ?? detail]} />}
        <p class="faint">{`${inLanguage(effect)} ${inLanguage(next)}`.trim()}</p>
        {fix !== "" && <code>{boot ? shell`muster sandbox boot ${subject}` : fix}</code>}
        {alike.length > 0 && <Alike findings={alike} />}
      </div>
      {command.length > 0 && !boot && (
        <Action label="Dry run" command={command} isDangerous={command[1] === "confirm"} />
      )}
    </li>
  );
}
