/** The decisions of the agent, which its module keeps to itself. */
export * from "../../../../internal/resource-agents/postgresql/alone.ts";
export * from "../../../../internal/resource-agents/postgresql/election.ts";
export * from "../../../../internal/resource-agents/postgresql/holders.ts";
export * from "../../../../internal/resource-agents/postgresql/log.ts";
export * from "../../../../internal/resource-agents/postgresql/origin.ts";
export * from "../../../../internal/resource-agents/postgresql/position.ts";
export * from "../../../../internal/resource-agents/postgresql/record.ts";
export * from "../../../../internal/resource-agents/postgresql/return.ts";
export * from "../../../../internal/resource-agents/postgresql/slots.ts";
