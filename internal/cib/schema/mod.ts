export { whyInvalid } from "./describe.ts";
export {
  fittingSchema,
  type SchemaFault,
  SchemaValidator,
  schemaNumber,
  validateCib,
  validateShared,
} from "./validate.ts";
