import type { FC } from "hono/jsx";
import {
  absent,
  type Overview,
  type ProblemBody,
  unknownName,
} from "../../../reports/status/mod.ts";
import { translated } from "../frame.ts";
import { Page } from "../layout.tsx";
import { Verdict } from "../parts.tsx";

export const ProblemView: FC<{ problem: ProblemBody }> = ({ problem: { cause, next } }) => (
  <Page title={translated(cause)}>
    <Verdict tone="warning">
      <h1>{translated(cause)}</h1>
      <p class="faint">{translated(next)}</p>
    </Verdict>
  </Page>
);

/** It stays live: what is missing may come back. */
export const MissingView: FC<{ overview: Overview; kind: "node" | "resource"; name: string }> = ({
  overview: { engine },
  kind,
  name,
}) => (
  <ProblemView problem={(engine === "running" ? unknownName(kind, name) : absent(engine)).body} />
);
