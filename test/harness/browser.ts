import type { Browser } from "playwright-core";

export const chromiumPath =
  process.env["MUSTER_CHROMIUM"] ?? Bun.which("chromium") ?? Bun.which("chromium-browser");

/** It reaches only the addresses that match the pattern. */
export async function launchChromium(addresses = "127.*"): Promise<Browser> {
  if (chromiumPath === null)
    throw new Error("no chromium on the PATH: install it, or set MUSTER_CHROMIUM");
  const { chromium } = await import("playwright-core");
  const onlyThese = `--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE ${addresses}`;
  return chromium.launch({
    executablePath: chromiumPath,
    args: ["--disable-gpu", "--disable-quic", "--no-proxy-server", onlyThese],
  });
}
