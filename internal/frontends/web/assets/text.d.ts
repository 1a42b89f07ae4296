declare module "*.css" {
  const text: string;
  export default text;
}
declare module "*.svg" {
  export { default } from "*.css";
}
declare module "*/live.js" {
  export { default } from "*.css";
}
