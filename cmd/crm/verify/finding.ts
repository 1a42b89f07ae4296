import type { WorkingSet } from "../../../internal/engine/scheduler/mod.ts";

export type Finding = WorkingSet["messages"][number];

export const error = (text: string): Finding => ({ level: "error", text });
export const warning = (text: string): Finding => ({ level: "warning", text });
