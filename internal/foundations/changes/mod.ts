export { changeSummary } from "./summary.ts";
export {
  haveSameSettings,
  isPassing,
  lossOf,
  type SavedVersion,
  takeBack,
  type Undoable,
  undoableChanges,
  withSharedOnly,
} from "./undo.ts";
export { editMessage, isResource, isSetting, type Wording, wordingOf } from "./wording.ts";
