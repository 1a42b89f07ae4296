/** The overview with a current check and the recent incidents, as status, page and alert show it. */
export { keepChecked, readCheckedOverview, refreshCheck } from "./checked.ts";
export { overviews } from "./follow.ts";
export { withRecent } from "./recent.ts";
export { screenLines } from "./screen.ts";
