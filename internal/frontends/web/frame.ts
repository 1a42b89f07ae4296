import { createContext, useContext } from "hono/jsx";
import { chinese, english, type Message } from "../../foundations/messages/mod.ts";
import type { Overview } from "../../reports/status/mod.ts";
import { CHINESE } from "./chinese.ts";

/** What every page knows of its reader. */
export interface Frame {
  language: "en" | "zh";
  theme: "auto" | "dark" | "light";
  user: string | null;
  mayChange: boolean;
  /** The reader's further rights: `grant` may change the ACLs, and `full` is root's. */
  rights: readonly ("grant" | "full")[];
  /** The cluster's name; null for a reader who may not know it. */
  cluster: string | null;
  inSandbox: boolean;
  /** Path and query of this page. */
  address: string;
  /** Of a page that follows the cluster: what it shows, and the last event in that. */
  live: { overview: Overview; eventId: string } | null;
}

export const FrameContext = createContext<Frame | null>(null);

export function useFrame(): Frame {
  return useContext(FrameContext)!;
}

/** A phrase without a translation does not compile. */
export type Phrase = keyof typeof CHINESE;

/** A phrase in the reader's language; outside a page, in English. */
export function t(phrase: Phrase, ...values: (string | number)[]): string {
  return fillIn(useContext(FrameContext)?.language === "zh" ? CHINESE[phrase] : phrase, ...values);
}

/** For text from elsewhere, which may or may not be a phrase. */
export function translated(text: string): string {
  return Object.hasOwn(CHINESE, text) ? t(text as Phrase) : text;
}

/** A message in the reader's language. */
export function inLanguage(message: Message): string {
  return useContext(FrameContext)?.language === "zh" ? chinese(message) : english(message);
}

/** Puts values in the places `{0}`, `{1}` … */
export function fillIn(sentence: string, ...values: (string | number)[]): string {
  return sentence.replace(/\{(\d)\}/g, (_, place) => String(values[Number(place)]));
}
