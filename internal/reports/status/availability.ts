/** How available the services were, as plain data. The module `availability` works it out. */
import { z } from "zod";
import { Coded, Moment } from "./model.ts";

const Length = z.number().describe("Milliseconds");
const Time = z.coerce.number().int().min(0).max(1e14);

export const AvailabilityRequest = z.object({
  fromMs: Time.optional().describe("30 days before `toMs` if it is left out"),
  toMs: Time.optional().describe("Now if it is left out"),
});
export type AvailabilityRequest = z.infer<typeof AvailabilityRequest>;

/** One node's question to another. `known` has the digests of the months that the asking node has. */
export const RecordRequest = z.object({
  fromMs: Time,
  toMs: Time,
  known: z.array(z.string().max(64)).max(100),
  withLatest: z.boolean(),
  /** The latest may end earlier than now, if nothing has happened since. */
  mayEndEarly: z.boolean().optional(),
});
export type RecordRequest = z.infer<typeof RecordRequest>;

const Outage = z.object({
  fromMs: Moment,
  toMs: Moment.describe("The end of the period, if it lasted beyond that"),
  planned: z.boolean().describe("False if any part of it was unplanned"),
  cause: z.string(),
  message: Coded,
});

export const Availability = z
  .object({
    fromMs: Moment,
    toMs: Moment,
    services: z.array(
      z.object({
        name: z.string(),
        sinceMs: Moment.nullable().describe(
          "Where its record begins within the period; null without one",
        ),
        available: z
          .number()
          .nullable()
          .describe("`servingMs` as a share of all four times, from 0 to 1; null without a record"),
        servingMs: Length,
        plannedMs: Length.describe("Down because somebody moved, restarted or stopped it"),
        unplannedMs: Length.describe("Down because of a fault"),
        unknownMs: Length.describe("No node with quorum saw it, or it was in maintenance"),
        plannedOutages: z.number(),
        unplannedOutages: z.number(),
        longest: z
          .array(Outage)
          .describe(
            "The five longest planned and the five longest unplanned outages, longest first",
          ),
      }),
    ),
    unanswered: z
      .array(z.object({ node: z.string(), why: z.string() }))
      .describe("What only these nodes have seen lately counts as unknown"),
  })
  .meta({ id: "Availability" });
export type Availability = z.infer<typeof Availability>;

/** For the page's picture: the figures, and the lanes in the form in which they are stored. */
export interface History extends Availability {
  lanes: string;
}
