/** The decisions of the agent, which its module keeps to itself. */
export * from "../../../../internal/engine/postgresql/alone.ts";
export * from "../../../../internal/engine/postgresql/election.ts";
export * from "../../../../internal/engine/postgresql/holders.ts";
export * from "../../../../internal/engine/postgresql/log.ts";
export * from "../../../../internal/engine/postgresql/origin.ts";
export * from "../../../../internal/engine/postgresql/position.ts";
export * from "../../../../internal/engine/postgresql/record.ts";
export * from "../../../../internal/engine/postgresql/return.ts";
export * from "../../../../internal/engine/postgresql/slots.ts";
