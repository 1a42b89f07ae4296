import type { Browser } from "playwright-core";

export const chromiumPath =
  process.env["MUSTER_CHROMIUM"] ?? Bun.which("chromium") ?? Bun.which("chromium-browser");

export async function launchChromium(): Promise<Browser> {
  if (chromiumPath === null)
    throw new Error("no chromium on the PATH: install it, or set MUSTER_CHROMIUM");
  const { chromium } = await import("playwright-core");
  const onlyLoopback = "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.*";
  return chromium.launch({
    executablePath: chromiumPath,
    args: ["--disable-gpu", "--disable-quic", "--no-proxy-server", onlyLoopback],
  });
}
