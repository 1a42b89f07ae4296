export { hideSecrets, hideSecretsInChanges, MASK, secretTest } from "./configuration.ts";
export {
  isPasswordName,
  isPrivateName,
  isSecretSetting,
  privateParameters,
  shownAttribute,
} from "./names.ts";
export { HIDDEN, lineWithoutSecrets, VALUE } from "./text.ts";
export { outputWithoutSecrets, Sought } from "./values.ts";
