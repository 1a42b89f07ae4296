import type { FC } from "hono/jsx";
import type { ProblemBody } from "../../../reports/status/mod.ts";
import { t, useFrame } from "../frame.ts";
import { Page } from "../layout.tsx";
import { Refused } from "../parts.tsx";

export const LoginView: FC<{ back: string; problem: ProblemBody | null }> = ({ back, problem }) => (
  <Page title={t("Log in")}>
    <section class="card stack narrow">
      <h1>{t("Log in")}</h1>
      {useFrame().inSandbox ? (
        <>
          <p>{t("A sandbox's link works once. This command prints a new one:")}</p>
          <pre>muster sandbox page</pre>
        </>
      ) : (
        <form class="stack" method="post" action="/ui/login">
          {problem ? (
            <Refused problem={problem} />
          ) : (
            <p class="faint">{t("Use an account of the group haclient, such as hacluster.")}</p>
          )}
          <label>
            {t("User")}
            <input name="username" autocomplete="username" autocapitalize="off" required />
          </label>
          <label>
            {t("Password")}
            <input name="password" type="password" autocomplete="current-password" required />
          </label>
          <input type="hidden" name="back" value={back} />
          <button class="primary" type="submit">
            {t("Log in")}
          </button>
        </form>
      )}
    </section>
  </Page>
);
