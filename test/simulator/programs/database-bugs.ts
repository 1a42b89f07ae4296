/** Each takes a step out of "The PostgreSQL pair" in internal/safety.md, or takes back a repair whose absence the enumeration has to find. */
import type { Bug } from "./hunt.ts";

const AGENT = "resource-agents/postgresql";
const file = `${AGENT}/agent/commits.ts`;
const PAIR = "unit/resource-agents/postgresql/pair";

const ANY_END = {
  file: `${AGENT}/agent/position.ts`,
  from: "const ends = positions.flatMap(({ node }) => {",
  to: "const ends = [...ended.keys()].flatMap((node) => {",
};

export const DATABASE_BUGS: readonly Bug[] = [
  {
    name: "primary-vouches-while-alone",
    step: "PostgreSQL pair 1",
    file,
    from: ' || record.mode !== "sync") return;',
    to: " || !record) return;",
    test: [PAIR, "an old copy|says sync only once"],
  },
  {
    name: "silent-standby-counts-as-told",
    step: "PostgreSQL pair 2",
    file: `${AGENT}/alone.ts`,
    from: "isPresent || isDown",
    to: "isPresent || isDown || !isDown",
    test: [PAIR, "a standby that is cut off can take over"],
  },
  {
    name: "alone-without-a-record",
    step: "PostgreSQL pair 3",
    file,
    from: "await saveRecord(db, alone(record));",
    to: "",
    test: [PAIR, "returns alone"],
  },
  {
    name: "primary-believes-any-record",
    step: "PostgreSQL pair 4",
    file,
    from: "believed(saved, vouched.has(db.node))",
    to: "believed(saved, true)",
    test: [PAIR, "an old copy"],
  },
  {
    name: "any-standby-takes-over",
    step: "PostgreSQL pair 5",
    file: `${AGENT}/election.ts`,
    from: '(record.mode !== "sync" || !isWitnessed)',
    to: 'record.mode !== "sync"',
    test: [PAIR, "boots alone"],
  },
  {
    name: "end-of-an-absent-node-counts",
    step: "PostgreSQL pair 6",
    ...ANY_END,
    test: [PAIR, "returns without a boot"],
  },
  {
    name: "returning-primary-is-proven",
    ...ANY_END,
    enumeration: "pair",
    says: "a commit is lost",
  },
  {
    name: "address-waits-for-a-past-demotion",
    file: "engine/scheduler/constraints/ordering.ts",
    from: "if (ws.corrects.orderAlreadyMet && ",
    to: "if (!ws && ",
    enumeration: "pair",
    says: "hangs",
  },
  {
    name: "stale-standby-wins-a-split",
    file: "engine/scheduler/assign/barred-nodes.ts",
    from: " ?? withoutGoodCopy(ws, members)",
    to: "",
    enumeration: "pair",
    says: "stays down",
  },
];
