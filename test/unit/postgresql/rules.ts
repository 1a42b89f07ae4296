/** The decisions of the agent, which its module keeps to itself. */
export * from "../../../internal/postgresql/alone.ts";
export * from "../../../internal/postgresql/election.ts";
export * from "../../../internal/postgresql/holders.ts";
export * from "../../../internal/postgresql/log.ts";
export * from "../../../internal/postgresql/origin.ts";
export * from "../../../internal/postgresql/position.ts";
export * from "../../../internal/postgresql/record.ts";
export * from "../../../internal/postgresql/return.ts";
export * from "../../../internal/postgresql/slots.ts";
