/** The programs that are installed on this machine, and the packages that have brought them. */
export { installed } from "./installed.ts";
export { type Package, packagesOf, packagesOfUnits } from "./packages.ts";
