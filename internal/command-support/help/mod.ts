/** The pages of the manual, which the executable contains. */
export { ALIASES, GUIDES, PAGES, REFERENCE } from "./pages.ts";
