import { hash } from "node:crypto";
import editing from "./assets/editing.css" with { type: "text" };
import frame from "./assets/frame.css" with { type: "text" };
import icon from "./assets/icon.svg" with { type: "text" };
import script from "./assets/live.js" with { type: "text" };
import services from "./assets/services.css" with { type: "text" };
import views from "./assets/views.css" with { type: "text" };

export const ASSETS = {
  "page.css": { text: frame + views + editing + services, type: "text/css" },
  "live.js": { text: script, type: "text/javascript" },
  "icon.svg": { text: icon, type: "image/svg+xml" },
};

/** Browsers keep an asset for good; an upgrade changes its address. */
const EDITION = hash("sha256", JSON.stringify(ASSETS)).slice(0, 8);

export function assetAddress(name: keyof typeof ASSETS): string {
  return `/ui/assets/${name}?${EDITION}`;
}
