export { whyInvalid } from "./describe.ts";
export { grammarsBetween } from "./relax-ng.ts";
export {
  fittingSchema,
  type SchemaFault,
  SchemaValidator,
  schemaNumber,
  validateCib,
  validateShared,
} from "./validate.ts";
