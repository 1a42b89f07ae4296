import { z } from "zod";
import { Nothing } from "../input.ts";
import { issueToken } from "../remote/auth.ts";
import { bearerToken, Credentials, requirePassword } from "../requests/access.ts";
import { Refusal } from "../route.ts";
import { Endpoint } from "./endpoint.ts";

export const tokens: Record<string, Endpoint> = {
  "/api/v1/tokens": new Endpoint("POST", {
    name: "createToken",
    summary: "A token for scripts, good on this node until it is revoked",
    right: "anybody",
    input: Credentials,
    output: z.object({ token: z.string() }),
    async handle(request, credentials) {
      await requirePassword(request, credentials);
      return { token: issueToken(request, credentials.username) };
    },
  }),
  "/api/v1/tokens/revoke": new Endpoint("POST", {
    name: "revokeToken",
    summary: "Revokes the token that this request is sent with",
    right: "member",
    input: Nothing.strict(),
    output: Nothing,
    async handle({ context, tokens }) {
      const token = bearerToken(context);
      if (token === undefined) throw new Refusal("The request has no bearer token to revoke");
      tokens.remove([token]);
      return {};
    },
  }),
};
