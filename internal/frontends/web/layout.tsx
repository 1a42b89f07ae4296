import type { Child, FC, PropsWithChildren } from "hono/jsx";
import type { Overview } from "../../reports/status/mod.ts";
import { assetAddress } from "./assets.ts";
import { type Frame, FrameContext, t, useFrame } from "./frame.ts";

import { calmHeadline } from "./summary.ts";

const TABS = [
  ["/", "Overview"],
  ["/ui/resources", "Resources"],
  ["/ui/configuration", "Configuration"],
  ["/ui/timeline", "Timeline"],
  ["/ui/what-if", "What if"],
  ["/ui/fencing", "Fencing"],
  ["/ui/change", "Change"],
] as const;
const HEALTH = {
  warning: "Has warnings",
  critical: "Needs attention",
  unknown: "Not known",
} as const;

export function render(frame: Frame, view: Child): string {
  return `<!doctype html>${<FrameContext.Provider value={frame}>{view}</FrameContext.Provider>}`;
}

export const Page: FC<PropsWithChildren<{ title: string }>> = ({ title, children }) => {
  const { language, theme, live, cluster } = useFrame();
  return (
    <html lang={language === "zh" ? "zh-Hans" : "en"} data-theme={theme}>
      <head>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <title>{`${title} · ${cluster ?? "muster"}`}</title>
        <link rel="icon" href={assetAddress("icon.svg")} />
        <link rel="stylesheet" href={assetAddress("page.css")} />
        <script type="module" src={assetAddress("live.js")} />
      </head>
      <body data-event={live?.eventId}>
        <a class="skip" href="#main">
          {t("Skip to the content")}
        </a>
        {live && <NoContact overview={live.overview} />}
        <Header />
        <main id="main" class="stack">
          {children}
        </main>
        <Footer />
      </body>
    </html>
  );
};

/** `live.js` shows this, and completes the links. A sandbox has one page for all its nodes. */
const NoContact: FC<{ overview: Overview }> = ({ overview: { nodes, seenFrom } }) => {
  const { cluster, inSandbox } = useFrame();
  const others = nodes.filter(({ name, type }) => type === "member" && name !== seenFrom);
  const title = `${t("No contact with {0}", seenFrom)} · ${cluster ?? "muster"}`;
  return (
    <p id="stale" class="warning" role="alert" data-title={title} hidden>
      {t("No contact with this node. What you see is out of date: open the page of another node.")}
      {(inSandbox ? [] : others).map(({ name }) => (
        <>
          {" "}
          <a href="/">{name}</a>
        </>
      ))}
    </p>
  );
};

/** The forms and the picture of dependencies belong to the configuration. */
function tabOf(address: string): string {
  const [path = ""] = address.split("?");
  return /^\/ui\/(forms|dependencies)\b/.test(path) ? "/ui/configuration" : path;
}

const Header: FC = () => {
  const { user, address, live, cluster, mayChange } = useFrame();
  return (
    <header>
      <a class="brand row" href="/">
        <img src={assetAddress("icon.svg")} alt="" width="22" height="22" />
        {cluster ?? "muster"}
      </a>
      {user && (
        <nav>
          {TABS.filter(([path]) => mayChange || path !== "/ui/change").map(([path, name]) => (
            <a href={path} aria-current={tabOf(address) === path ? "page" : undefined}>
              {t(name)}
            </a>
          ))}
        </nav>
      )}
      {live && (
        <a class={`chip ${live.overview.verdict}`} href="/">
          {live.overview.assessment.overall === "ok"
            ? calmHeadline(live.overview)
            : t(HEALTH[live.overview.assessment.overall])}
        </a>
      )}
    </header>
  );
};

const Footer: FC = () => {
  const { user, address, language, theme } = useFrame();
  const prefer = (choice: Record<string, string>): string =>
    `/ui/prefer?${new URLSearchParams({ ...choice, back: address })}`;
  const [other, otherName] = language === "zh" ? ["en", "English"] : ["zh", "中文"];
  return (
    <footer class="row spread">
      <p class="row">
        <a href={prefer({ language: other })} lang={other}>
          {otherName}
        </a>
        {language === "zh" && (
          <small>
            {t("This page is a machine translation. The English text is authoritative.")}
          </small>
        )}
        {(["light", "dark", "auto"] as const).map((each) => (
          <a href={prefer({ theme: each })} aria-current={each === theme ? "true" : undefined}>
            {t(each)}
          </a>
        ))}
      </p>
      {user && (
        <form class="row" method="post" action="/ui/logout">
          <a href="/api/docs">API</a>
          {user}
          <button type="submit">{t("Log out")}</button>
        </form>
      )}
    </footer>
  );
};
