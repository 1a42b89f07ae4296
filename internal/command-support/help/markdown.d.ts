/** Pages of the manual are put into the executable as text. */
declare module "*.md" {
  const text: string;
  export default text;
}

/** So are its examples. */
declare module "*/examples/sandbox.yaml" {
  const text: string;
  export default text;
}
