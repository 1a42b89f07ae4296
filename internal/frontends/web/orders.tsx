/** The buttons of the daily commands. Each leads to the command's preview, and none changes anything at once. */
import type { FC } from "hono/jsx";
import type { DAILY_COMMANDS } from "../../administration/daily/mod.ts";
import { shell } from "../../foundations/base/mod.ts";
import { type Phrase, t, useFrame } from "./frame.ts";
import { Hidden } from "./parts.tsx";

export type Verb = keyof typeof DAILY_COMMANDS | "undo";

interface Button {
  label: Phrase;
  /** What will happen to `{0}`. */
  sentence: Phrase;
  /** An undo can change the ACLs, and a reload runs programs on the nodes. */
  right?: "grant" | "full";
}

/** A daily command without a row here does not compile. */
export const ORDERS: Record<Verb, Button> = {
  move: { label: "Move", sentence: "{0} will move to the best other node." },
  restart: { label: "Restart", sentence: "{0} will be restarted." },
  reload: {
    label: "Reload",
    sentence: "{0} will read its settings again, without a stop.",
    right: "full",
  },
  stop: { label: "Stop", sentence: "{0} will stop, and stay stopped until it is started." },
  start: { label: "Start", sentence: "{0} will start." },
  standby: { label: "Standby", sentence: "All services will leave {0}." },
  unstandby: { label: "End standby", sentence: "{0} may run services again." },
  maintenance: {
    label: "Maintenance",
    sentence: "The cluster will leave {0} alone: nothing there is monitored or fails over.",
  },
  unmaintenance: { label: "End maintenance", sentence: "The cluster will manage {0} again." },
  undo: { label: "Undo", sentence: "Change {0} will be taken back.", right: "grant" },
};

/** `subject` is a service, a node or the number of a change. `node` is empty unless a move or restart names one. */
export type Wish = { verb: Verb; subject: string; node: string };

export function wordsOf({ verb, subject, node }: Wish): string[] {
  return ["muster", verb, subject, ...(node === "" ? [] : [node])];
}

export function sentenceOf({ verb, subject, node }: Wish): string {
  if (node === "") return t(ORDERS[verb].sentence, subject);
  return verb === "move"
    ? t("{0} will move to {1}.", subject, node)
    : t(ORDERS[verb].sentence, t("{0} on {1}", subject, node));
}

/** With `targets`, the user can choose a node. */
export const Order: FC<{ verb: Verb; subject: string; targets?: string[] }> = ({
  verb,
  subject,
  targets = [],
}) => {
  const { label, right } = ORDERS[verb];
  const { mayChange, rights } = useFrame();
  if (!mayChange || (right !== undefined && !rights.includes(right))) return null;
  return (
    <form class="order" method="post" action="/ui/order">
      <Hidden fields={{ verb, subject }} />
      {targets.length > 1 && (
        <select name="node" aria-label={t("Where to")}>
          <option value="">{t("to the best node")}</option>
          {targets.map((node) => (
            <option value={node}>{t("to {0}", node)}</option>
          ))}
        </select>
      )}
      <button type="submit" title={shell`muster ${verb} ${subject}`}>
        {t(label)}…
      </button>
    </form>
  );
};
