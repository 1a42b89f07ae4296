export { changeSummary } from "./summary.ts";
export { editMessage, isResource, isSetting, type Wording, wordingOf } from "./wording.ts";
