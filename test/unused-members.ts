/**
 * Lists the public fields and methods of our classes that no code reads, and then exits with 1.
 * The type checker finds only private ones, and knip only exports. Members are matched by name, so
 * an unused one passes if something else of its name is read.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Glob } from "bun";
import { type MethodDefinition, type PropertyDefinition, parseSync, Visitor } from "oxc-parser";

const root = join(import.meta.dir, "..");
const read = new Set<unknown>(["constructor"]);
const members: { file: string; name: string }[] = [];

for (const file of new Glob("{agents,cmd,internal,packaging,test}/**/*.{ts,tsx}").scanSync(root)) {
  const assigned = new Set<unknown>();
  const declare = ({ key, computed }: MethodDefinition | PropertyDefinition): void => {
    if (key.type === "Identifier" && !computed && !file.startsWith("test/"))
      members.push({ file, name: key.name });
  };
  new Visitor({
    MethodDefinition: declare,
    PropertyDefinition: declare,
    AssignmentExpression: ({ left }) => void assigned.add(left),
    MemberExpression(node) {
      if (!node.computed && !assigned.has(node)) read.add(node.property.name);
    },
    ObjectPattern({ properties }) {
      for (const each of properties)
        if (each.type === "Property" && each.key.type === "Identifier") read.add(each.key.name);
    },
    // A member can be named in a string, as in a table of handlers.
    Literal: ({ value }) => void read.add(value),
  }).visit(parseSync(file, readFileSync(join(root, file), "utf8")).program);
}

for (const { file, name } of members.filter((member) => !read.has(member.name))) {
  console.error(`${file}: nothing reads the member '${name}'`);
  process.exitCode = 1;
}
