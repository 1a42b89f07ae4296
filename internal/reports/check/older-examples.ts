/** One notice for a service that an older example has made, in place of a finding for each repair. */
import { shell } from "../../foundations/base/mod.ts";
import { say } from "../../foundations/messages/mod.ts";
import { acknowledgementOf, type Finding } from "../status/mod.ts";
import type { Cluster } from "./cluster.ts";
import { runChecks } from "./run.ts";
import type { Check } from "./types.ts";

export interface OlderExample {
  service: string;
  /** Those that lack something, and what today's example would give them. */
  resources: string[];
  settings: string[];
  /** What follows `muster example`. */
  words: string[];
}

/** The notices that only repair an example, with the setting that each advises. They stay for what was made by hand. */
const REPAIRS: Record<string, string> = { "address-waits-for-fencing": "requires=quorum" };

export const EXAMPLE_CHECKS: readonly Check<readonly OlderExample[]>[] = [
  {
    id: "older-example",
    title: "a service that lacks settings of today's example",
    basis: "computed",
    severity: "notice",
    find: (all) =>
      all.map(({ service, resources, settings, words }) => ({
        subject: service,
        resources,
        causes: settings,
        text: say("older-example.text", { service }),
        detail: settings.join(", "),
        fix: shell`muster example ${words} --short | muster diff -`,
      })),
  },
];

/** A repair that somebody has declined by acknowledging it stays acknowledged, and does not return as this notice. */
export function withOlderExamples(
  findings: readonly Finding[],
  examples: readonly OlderExample[],
  { state }: Cluster,
): Finding[] {
  const repairs = findings.filter(({ kind }) => Object.hasOwn(REPAIRS, kind));
  const declined = repairs.filter((each) => acknowledgementOf(each, state) !== null);
  const concerns = ({ resources }: OlderExample, { subject }: Finding): boolean =>
    resources.includes(subject);
  const open = examples.flatMap((example) => {
    const gone = declined
      .filter((each) => concerns(example, each))
      .map(({ kind }) => REPAIRS[kind]);
    const settings = example.settings.filter((each) => !gone.includes(each));
    return settings.length === 0 ? [] : { ...example, settings };
  });
  const replaced = repairs.filter(
    (each) => !declined.includes(each) && open.some((example) => concerns(example, each)),
  );
  return [
    ...findings.filter((each) => !replaced.includes(each)),
    ...runChecks(EXAMPLE_CHECKS, open),
  ];
}
