import type { Child, FC, PropsWithChildren } from "hono/jsx";
import { printable } from "../../foundations/base/mod.ts";
import { english, inPlainWords, type Message } from "../../foundations/messages/mod.ts";
import type { LogRequest, ProblemBody, Supposition } from "../../reports/status/mod.ts";
import { commandLine } from "./command-line.ts";
import type { FormName } from "./forms/table.ts";
import { inLanguage, type Phrase, t, translated, useFrame } from "./frame.ts";
import { type State, TONES, type Tone } from "./summary.ts";

const LONGEST_TEXT = 2_000;

export const Card: FC<PropsWithChildren<{ title: string }>> = ({ title, children }) => (
  <section class="card stack">
    <h2>{title}</h2>
    {children}
  </section>
);

export const Verdict: FC<PropsWithChildren<{ tone: Tone }>> = ({ tone, children }) => (
  <section class={`verdict ${tone}`} aria-live="polite">
    <div class="stack">{children}</div>
  </section>
);

export const Chip: FC<PropsWithChildren<{ tone: Tone }>> = ({ tone, children }) => (
  <span class={`chip ${tone}`}>{children}</span>
);

export const StateChip: FC<{ state: State }> = ({ state }) => (
  <Chip tone={TONES[state]}>{t(state)}</Chip>
);

/** The words of an agent, a tool or a user: never translated, and never more than a line of text. */
export const Said: FC<{ text: string }> = ({ text }) => (
  <bdi lang="en">{printable(text, LONGEST_TEXT)}</bdi>
);

/** A message in the reader's language. A string has no code, and stays as it is. */
export const Explained: FC<{ text: string | Message }> = ({ text }) => {
  if (typeof text === "string") return <Said text={text} />;
  const message = inPlainWords(text);
  const [original, shown] = [english(message), inLanguage(message)];
  return <bdi lang={shown === original ? "en" : "zh"}>{printable(shown, LONGEST_TEXT)}</bdi>;
};

export const Explanations: FC<{ texts: (string | Message)[] }> = ({ texts }) => (
  <>
    {texts.map((text) => (
      <p>
        <Explained text={text} />
      </p>
    ))}
  </>
);

export const Sentences: FC<{ texts: string[] }> = ({ texts }) => (
  <>
    {texts.map((text) => (
      <p>
        <Said text={text} />
      </p>
    ))}
  </>
);

export const Table: FC<{ heads: Phrase[]; rows: Child[][] }> = ({ heads, rows }) =>
  rows.length === 0 ? (
    <p class="faint">{t("None")}</p>
  ) : (
    <div class="scroll">
      <table>
        <thead>
          <tr>
            {heads.map((head) => (
              <th scope="col">{t(head)}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((cells) => (
            <tr>
              {cells.map((cell) => (
                <td>{cell}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );

export function addressOf(kind: "node" | "resource" | "service", name: string): string {
  return `/ui/${kind}s/${encodeURIComponent(name)}`;
}

export const NodeLink: FC<{ name: string }> = ({ name }) => (
  <a href={addressOf("node", name)}>{printable(name)}</a>
);

export const ResourceLink: FC<{ id: string }> = ({ id }) => (
  <a href={addressOf("resource", id)}>{id}</a>
);

export const ServiceLink: FC<{ name: string }> = ({ name }) => (
  <a href={addressOf("service", name)}>{name}</a>
);

export const WhatIfLink: FC<Omit<Supposition, "link"> & { label: Phrase }> = ({
  event,
  subject,
  label,
}) => (
  <a class="button" href={`/ui/what-if?${new URLSearchParams({ event, subject })}`}>
    {t(label)}
  </a>
);

/** Leads to the command's dry run. No button changes anything at once. */
export const Action: FC<{ label: Phrase; command: string[]; isDangerous?: boolean }> = ({
  label,
  command,
  isDangerous,
}) =>
  useFrame().mayChange ? (
    <form method="post" action="/ui/dry-run">
      <button
        type="submit"
        class={isDangerous ? "critical" : undefined}
        name="command"
        value={commandLine(command)}
        title={commandLine(command)}
      >
        {t(label)}…
      </button>
    </form>
  ) : null;

/** `id` is the resource that the form is about. */
export const FormLink: FC<{ form: FormName; id?: string; label: Phrase }> = ({
  form,
  id = "",
  label,
}) =>
  useFrame().mayChange ? (
    <a class="button" href={`/ui/forms/${form}${id && `?${new URLSearchParams({ id })}`}`}>
      {t(label)}
    </a>
  ) : null;

export function logAddress({ node, resource, fromMs, toMs }: LogRequest): string {
  const [from, to] = [fromMs, toMs].map((ms) => String(Math.max(0, Math.round(ms))));
  return `/ui/log?${new URLSearchParams({ node, resource, fromMs: from!, toMs: to! })}`;
}

const LOG_MARGIN_MS = 60_000;

/** Leads to the log from a minute before something to a minute after it. */
export const LogLink: FC<{
  label: Phrase;
  atMs: number;
  durationMs?: number;
  node?: string;
  resource?: string;
}> = ({ label, atMs, durationMs = 0, node = "", resource = "" }) =>
  useFrame().mayChange ? (
    <a
      href={logAddress({
        node,
        resource,
        fromMs: atMs - LOG_MARGIN_MS,
        toMs: atMs + durationMs + LOG_MARGIN_MS,
      })}
    >
      {t(label)}
    </a>
  ) : null;

export const IncidentButton: FC = () =>
  useFrame().rights.includes("full") ? (
    <form method="post" action="/ui/incident">
      <button type="submit">{t("Download the incident file")}</button>
    </form>
  ) : null;

/** What the reader has searched for, and which page of the result is shown. */
export type Selection = { find: string; page: number };

/** `kept` are further parameters of the page, which a search or another page leaves as they are. */
export const Search: FC<{ find: string; label?: Phrase; kept?: Record<string, string> }> = ({
  find,
  label = "Find a resource",
  kept = {},
}) => (
  <form class="row">
    <Hidden fields={kept} />
    <input type="search" name="find" value={find} aria-label={t(label)} placeholder={t(label)} />
    <button type="submit">{t("Search")}</button>
  </form>
);

/** The last row of a preview's form. What is not possible can only be cancelled. */
export const Confirmation: FC<{
  fields: Record<string, string>;
  isDangerous?: boolean;
  isPossible?: boolean;
}> = ({ fields, isDangerous, isPossible = true }) => (
  <p class="row">
    <Hidden fields={fields} />
    {isPossible && (
      <button class={isDangerous ? "primary critical" : "primary"} type="submit">
        {t("Do it")}
      </button>
    )}
    <a class="button" href="/">
      {t("Cancel")}
    </a>
  </p>
);

export const Hidden: FC<{ fields: Record<string, string> }> = ({ fields }) => (
  <>
    {Object.entries(fields).map(([name, value]) => (
      <input type="hidden" name={name} value={value} />
    ))}
  </>
);

export function pageOf<T>(
  all: T[],
  wanted: number,
  size: number,
): { items: T[]; page: number; pages: number } {
  const pages = Math.ceil(all.length / size);
  const page = Math.max(1, Math.min(wanted, pages));
  return { items: all.slice((page - 1) * size, page * size), page, pages };
}

export const Pages: FC<Selection & { pages: number; kept?: Record<string, string> }> = ({
  find,
  page,
  pages,
  kept,
}) => {
  const link = (to: number, label: Phrase): Child => (
    <a class="button" href={`?${new URLSearchParams({ ...kept, find, page: String(to) })}`}>
      {t(label)}
    </a>
  );
  return pages > 1 ? (
    <p class="row">
      {page > 1 && link(page - 1, "Previous")}
      {page} / {pages}
      {page < pages && link(page + 1, "Next")}
    </p>
  ) : null;
};

/** The script turns it into the reader's own time. */
export const Time: FC<{ ms: number | null }> = ({ ms }) => {
  const iso = ms ? new Date(ms).toJSON() : null;
  return iso ? (
    <time datetime={iso} title={iso}>
      {iso.slice(0, 19).replace("T", " ")} UTC
    </time>
  ) : null;
};

export function duration(ms: number): string {
  if (ms < 1_000) return t("{0} ms", Number(ms.toPrecision(2)));
  if (ms < 120_000) return t("{0} s", Math.round(ms / 100) / 10);
  if (ms < 7_200_000) return t("{0} min", Math.round(ms / 60_000));
  return ms < 259_200_000
    ? t("{0} h", Math.round(ms / 360_000) / 10)
    : t("{0} days", Math.round(ms / 8_640_000) / 10);
}

export const Refused: FC<{ problem: ProblemBody }> = ({ problem: { cause, next } }) => (
  <div class="finding critical" role="alert">
    <div>
      {cause.includes("\n") ? <pre>{cause}</pre> : <strong>{translated(cause)}</strong>}
      <p class="faint">{translated(next)}</p>
    </div>
  </div>
);
