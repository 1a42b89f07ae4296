import { z } from "zod";
import { Finding } from "../../internal/reports/status/mod.ts";

const texts = z.array(z.string());

/** What `muster check --json` prints. `--take-over` has only the verdict and the findings. */
export const CheckResult = z.union([
  z.strictObject({
    verdict: z.enum(["ok", "warning", "critical"]),
    findings: z.array(Finding),
    acknowledged: z.array(Finding.extend({ reason: z.string() })).optional(),
    unusedAcknowledgements: texts.optional(),
    failures: z
      .array(
        z.object({
          kind: z.string(),
          subject: z.string(),
          interrupted: texts,
          outageMs: z.number(),
          lost: texts,
          twice: texts,
          remarks: texts,
        }),
      )
      .optional(),
    notValidated: texts.optional(),
    assumptions: texts.optional(),
  }),
  z.strictObject({ verdict: z.literal("unknown"), error: z.string() }),
]);
