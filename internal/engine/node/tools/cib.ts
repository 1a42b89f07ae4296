/** Queries and changes of the CIB. */

import { ExitCode, Limits } from "../../../foundations/base/mod.ts";
import {
  applyCibRequest,
  ChangeBudget,
  CibFailures,
  formatVersion,
  upgradeCib,
} from "../../../foundations/cib/mod.ts";
import { type Element, parseXml, printXml } from "../../../foundations/xml/mod.ts";
import { cibRules } from "../group/cib-rules.ts";
import { fromWire, type WireRequest } from "../group/messages.ts";
import type { Parts } from "../parts.ts";
import { type Asked, failed, type Handler } from "./asked.ts";
import type { CibCall, CibReply, LocalAnswer, LocalFailure } from "./local.ts";
import { isPlain, runSearch, type Search } from "./search.ts";
import { seenBy, viewFor } from "./views.ts";

/** Searches for one change, while others keep changing the configuration under it. */
const MOST_SEARCHES = 16;

export const cib: Handler<"cib"> = (parts, call, asked) => {
  const { input, ...search } = call;
  const restricted = viewFor(parts.cib, asked.peer) !== null;
  const bad = input === undefined ? null : badInput(input, restricted);
  if (bad !== null) return asked.answer(failed(bad));
  if (call.operation === "query") return query(parts, search, asked);
  if (call.operation === "upgrade" && isLatest(parts.cib)) {
    return asked.answer(failed(CibFailures.schemaUnchanged));
  }
  if (restricted || isCostly(call)) prepare(parts, call, asked);
  else change(parts, signed(call, asked), asked);
};

function isCostly({ xpath }: Search): boolean {
  return xpath !== undefined && !isPlain(xpath);
}

function badInput(input: string, restricted: boolean): LocalFailure | null {
  const refuse = (message: string) => ({ code: ExitCode.DATAERR, message, legacy: -22 });
  const most = Limits.restrictedInputCharacters;
  if (restricted && input.length > most) {
    return refuse(
      `A user with ACLs can send at most ${most} characters in one change: send a section or a patch`,
    );
  }
  const parsed = parseXml(input);
  return parsed.ok ? null : refuse(`${parsed.error.message} (line ${parsed.error.line})`);
}

function query(parts: Parts, search: Search, asked: Asked<"cib">): void {
  const done = (output: string | null): void => asked.answer(reply(parts, output, false));
  if (isCostly(search)) return parts.searches.add({ asked, search, done });
  const seen = seenBy(parts.cib, asked.peer);
  if (seen === null) return asked.answer(failed(CibFailures.accessDenied));
  const found = runSearch(seen, search);
  if (found.ok) done(found.value.output);
  else asked.answer(failed(found.error));
}

/**
 * Keeps from the other nodes what they need not do: a search in vain, and a change that is refused.
 * An empty change goes first, so that this node has applied all that was ordered before.
 */
function prepare(parts: Parts, call: CibCall, asked: Asked<"cib">, searches = 1): void {
  const { input: _, ...search } = call;
  const request = signed(call, asked);
  const answer = (answered: LocalAnswer<"cib">): void => {
    const outdated = !answered.ok && answered.error.code === CibFailures.oldData.code;
    if (outdated && searches < MOST_SEARCHES) prepare(parts, call, asked, searches + 1);
    else asked.answer(answered);
  };
  let gone = false;
  asked.onGone = () => {
    gone = true;
  };
  parts.changes.ofClient([], asked.peer, (result) => {
    if ("failure" in result) return asked.answer(failed(result.failure));
    if (gone) return;
    if (!isCostly(call))
      return parts.requests.guarded(asked, () => tryFirst(parts, request, asked));
    parts.searches.add({
      asked,
      search,
      done: (_output, matches, matchedIn) => {
        // An XPath may be a condition, which must still hold at the change's turn: so every node
        // searches again. A restricted user cannot put them to that work, and is searched for anew here.
        const again = matches.length > 0 && viewFor(parts.cib, asked.peer) === null;
        if (again) change(parts, request, asked);
        else tryFirst(parts, { ...request, matches, matchedIn }, { ...asked, answer });
      },
    });
  });
}

function tryFirst(parts: Parts, request: SignedRequest, asked: Asked<"cib">): void {
  const { validate: _, ...rights } = cibRules;
  const limit = viewFor(parts.cib, asked.peer) && { budget: new ChangeBudget() };
  const tried = applyCibRequest(parts.cib, fromWire(request)!, {
    ...rights,
    ...limit,
    dryRun: true,
  });
  if (!tried.ok) asked.answer(failed(tried.error));
  else if (tried.value.changed) change(parts, request, asked);
  else asked.answer(reply(parts, null, false));
}

type SignedRequest = WireRequest & Pick<CibCall, "client">;

function signed(call: CibCall, { peer: { user, groups } }: Asked): SignedRequest {
  return { ...call, user, ...(groups && { groups }) };
}

function change(parts: Parts, given: SignedRequest, { peer, answer }: Asked<"cib">): void {
  const { client, ...request } = given;
  parts.changes.ofClient([request], { ...peer, client }, (result) => {
    if ("failure" in result) return answer(failed(result.failure));
    const { output, changed } = result;
    answer(
      reply(
        parts,
        output && printXml(output, { pretty: true }),
        changed,
        quorumNote(parts, result),
      ),
    );
  });
}

type QuorumNote = Pick<CibReply, "withoutQuorum">;

/** The part of an answer that makes a tool warn of a change without quorum. */
export function quorumNote(
  { membership }: Parts,
  { configChanged }: { configChanged: boolean },
): QuorumNote {
  return configChanged && membership.quorum?.quorate !== true ? { withoutQuorum: true } : {};
}

function reply(
  { group }: Parts,
  output: string | null,
  changed: boolean,
  note: QuorumNote = {},
): LocalAnswer<"cib"> {
  const version = formatVersion(group.replica.version);
  return { ok: true, value: { output, changed, version, ...note } };
}

/** There is no newer schema for this CIB. */
function isLatest(held: Element): boolean {
  const upgraded = upgradeCib(held);
  return upgraded.ok && upgraded.value.get("validate-with") === held.get("validate-with");
}
