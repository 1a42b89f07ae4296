import { describe, expect, test } from "bun:test";
import { commands, declarationOf } from "../../../cmd/commands.ts";
import { CLUSTERS } from "../../lab/together/clusters.ts";
import { EXAMPLES_ELSEWHERE, NOT_FENCING, ONLY_READING } from "../../lab/together/elsewhere.ts";
import { PLANTED } from "../../lab/together/events/planted.ts";
import { EVENTS, eventsOf } from "../../lab/together/events.ts";
import { judge, QUESTIONS } from "../../lab/together/judge/questions.ts";
import { outagesOf, type Story } from "../../lab/together/judge/story.ts";
import { nameOf, pairs, parse, singles, wordOf } from "../../lab/together/sequences.ts";
import { SERVICES } from "../../lab/together/services.ts";
import { GATE, ROTATION } from "../../release/steps.ts";

describe("the common test leaves nothing out", () => {
  test("each example, with each place for its data, is a service or names its own step", async () => {
    const { choices, about } = (await declarationOf("example")).forms[""]!;
    const places = /data=(\w+(?:\|\w+)+)/.exec(about)![1]!.split("|");
    const examples = [...choices!["NAME"]!, ...places.map((each) => `service data=${each}`)];
    const hasRow = (words: string) =>
      SERVICES.some(({ example }) => words.split(" ").every((w) => example.split(" ").includes(w)));
    expect(examples.filter((each) => !hasRow(each)).sort()).toEqual(
      Object.keys(EXAMPLES_ELSEWHERE).sort(),
    );
    const steps = [...GATE.flat(2), ...ROTATION].map(({ name }) => name);
    expect(steps).toEqual(
      expect.arrayContaining(Object.values(EXAMPLES_ELSEWHERE).map(({ step }) => step)),
    );
  });

  test("each way of fencing has a cluster", async () => {
    const common = ["yes", "dry-run", "json", "json-lines", "quiet"];
    const options = Object.keys((await declarationOf("init")).forms[""]!.options!);
    const given = CLUSTERS.flatMap(({ init }) => init.split(" "));
    const lacking = options.filter(
      (each) => !common.includes(each) && !given.includes(`--${each}`),
    );
    expect(lacking.sort()).toEqual(Object.keys(NOT_FENCING).sort());
  });

  test("each command that changes the cluster is typed by an event", async () => {
    const changing = Object.keys(commands).filter((name) => commands[name]!.steps?.length);
    const verbs = await Promise.all(
      changing.map(async (name) =>
        Object.entries((await declarationOf(name)).forms)
          .filter(([, { isHidden }]) => !isHidden)
          .map(([verb]) => `${name} ${verb}`.trim()),
      ),
    );
    const typed = CLUSTERS.flatMap(eventsOf).flatMap(({ types = [] }) => types);
    const lacking = verbs.flat().filter((each) => !typed.includes(each));
    expect(lacking.sort()).toEqual(ONLY_READING.toSorted());
  });

  test("each event has a name of its own and fits a cluster, and each question has a planted fault", () => {
    expect(new Set(CLUSTERS.flatMap(eventsOf).map(({ name }) => name)).size).toBe(EVENTS.length);
    expect(new Set(PLANTED.map(({ fails }) => fails)).size).toBe(QUESTIONS.length);
  });
});

describe("sequences", () => {
  test("the word that a failure prints is read as the same sequence", () => {
    for (const cluster of CLUSTERS)
      for (const each of [...singles(cluster, "1"), ...pairs(cluster, "1", new Set()).slice(0, 50)])
        expect(parse(wordOf(each), cluster)).toEqual(each);
  });

  test("a misspelt event or suffix is refused", () => {
    expect(() => parse("power-los", CLUSTERS[0]!)).toThrow("has no event 'power-los'");
    expect(() => parse("cut:remote", CLUSTERS[0]!)).toThrow("has no 'remote'");
  });

  test("the pairs that have run come last", () => {
    const namesOf = (run: string[]) => pairs(CLUSTERS[0]!, "7", new Set(run)).map(nameOf);
    const all = namesOf([]);
    expect(namesOf(all.slice(0, 5))).toEqual([...all.slice(5), ...all.slice(0, 5)]);
  });

  test("one seed draws other pairs for each cluster", () => {
    const first = CLUSTERS.slice(0, 4).flatMap((each) => pairs(each, "7", new Set()).slice(0, 4));
    expect(new Set(first.map(nameOf)).size).toBe(16);
  });
});

describe("the judge", () => {
  const status = (state: string, connection = "started") => ({
    quorate: true,
    findings: [],
    services: [{ name: "shop", state, managed: true, nodes: ["remote1"] }],
    resources: [{ id: "remote1", instances: [{ node: "node2", state: connection }] }],
  });
  const poll = (atS: number, state: string) => {
    return { node: "node1", fromS: atS, atS, code: 1, status: status(state) };
  };
  const report = (unplannedMs: number, unknownMs = 0) => ({
    node: "node1",
    status: status("running"),
    availability: { services: [{ name: "shop", plannedMs: 0, unplannedMs, unknownMs }] },
  });
  const advice = {
    services: ["site"],
    findings: [],
    typed: [],
    declined: [],
    givenUp: [],
    hasHelped: false,
  };
  /** A failover of 30 s, as predicted and reported. */
  const failed = (changes: object = {}, ofService: object = {}) => {
    const outages = [{ fromS: 10, toS: 40 }];
    const service = { name: "site", id: "shop", outages, allowedS: 45, dueS: 0, lostWrites: 0 };
    const story = {
      fromS: 0,
      toS: 100,
      begunS: [10],
      services: [{ ...service, ...ofService }],
      twoWriters: [],
      resets: ["node2"],
      mayBeReset: ["node2"],
      polls: [poll(15, "running"), poll(30, "down"), poll(42, "down"), poll(60, "running")],
      orders: [],
      advice: [],
      lacks: [],
      reports: [report(28_000)],
      ...changes,
    };
    return judge(story as unknown as Story).map(({ question }) => question);
  };

  test("passes a true story", () => {
    expect(failed()).toEqual([]);
    expect(failed({ reports: [report(0, 30_000)] })).toEqual([]);
    expect(failed({ advice: [{ ...advice, declined: ["pcs stonith confirm node2"] }] })).toEqual(
      [],
    );
    const givenUp = { ...advice, hasHelped: true, givenUp: ["site"] };
    expect(failed({ advice: [givenUp] }, { lostWrites: 3 })).toEqual([]);
  });

  test("fails each untruth by its own question", () => {
    expect(failed({}, { lostWrites: 3 })).toEqual([1]);
    const ofAnother = { ...advice, hasHelped: true, givenUp: ["database"] };
    expect(failed({ advice: [ofAnother] }, { lostWrites: 3 })).toEqual([1]);
    expect(failed({}, { allowedS: 20 })).toEqual([2]);
    expect(failed({ resets: ["node3"] })).toEqual([3]);
    expect(failed({ polls: [poll(30, "running")] })).toEqual([4]);
    expect(failed({ polls: [{ ...poll(30, "stopped"), code: 0 }] })).toEqual([4]);
    expect(failed({ polls: [poll(60, "down"), poll(67, "down")] })).toEqual([4]);
    expect(failed({ orders: [{ line: "move", code: 1, isTrue: true }] })).toEqual([4]);
    expect(failed({ reports: [report(20_000)] })).toEqual([5]);
    expect(failed({ reports: [report(40_000)] })).toEqual([5]);
    expect(failed({ advice: [advice] })).toEqual([6]);
  });

  test("excuses only a critical status for showing a remote node's services as last seen", () => {
    const polls = (code: number, connection: string) => [
      { ...poll(30, "running"), code, status: status("running", connection) },
    ];
    expect(failed({ polls: polls(2, "lost") })).toEqual([]);
    expect(failed({ polls: polls(1, "lost") })).toEqual([4]);
    expect(failed({ polls: polls(2, "started") })).toEqual([4]);
  });

  test("an answer from a node's own address ends no outage", () => {
    const answers = [1, 2, 5, 9].map((atS) => {
      return { sentS: atS, atS, number: "-", writer: "-", isDirect: atS === 5 };
    });
    expect(outagesOf(answers, 1, { fromS: 0, toS: 10 })).toEqual([{ fromS: 3, toS: 9 }]);
  });
});
