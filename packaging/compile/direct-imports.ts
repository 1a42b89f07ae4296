/**
 * Lets the executable load only the files that a command uses.
 *
 * The source imports a module through its entry, `mod.ts`, which names all that the module offers. The
 * bundler would load all of that with the first import. So during the build each imported name is
 * taken directly from the file that defines it. It follows that a file must not rely on being loaded
 * only because its module's entry names it.
 */
import { readFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import type { BunPlugin } from "bun";

/** Where an exported value is defined, and its name there. */
interface Origin {
  file: string;
  name: string;
}

const REEXPORT = /^export (?:\*|\{([^}]*)\}) from "(\.[^"]+)";/gm;
const STATIC_IMPORT = /^import \{([^}]*)\} from "(\.[^"]*\/mod\.ts)";/gm;
const DYNAMIC_IMPORT = /const \{([^}]*)\} = await import\(\s*"(\.[^"]*\/mod\.ts)",?\s*\)/g;
const DYNAMIC_MEMBER = /\(await import\(\s*"(\.[^"]*\/mod\.ts)",?\s*\)\)\s*\.(\w+)/g;

const known = new Map<string, Map<string, Origin>>();

/** The values in a list such as `a, type B, c as d`, each with its name on either side. */
function valuesIn(list: string): { outer: string; inner: string }[] {
  return list
    .split(",")
    .map((item) => item.trim())
    .filter((item) => item !== "" && !item.startsWith("type "))
    .map((item) => {
      const [outer, inner] = item.split(/ as |: /);
      return { outer: outer!, inner: inner ?? outer! };
    });
}

/** The origin of each value that `file` exports. */
function originsOf(file: string): Map<string, Origin> {
  const remembered = known.get(file);
  if (remembered !== undefined) return remembered;
  const text = readFileSync(file, "utf8");
  const own = new Bun.Transpiler({ loader: loaderOf(file) }).scan(text).exports;
  const origins = new Map(own.map((name) => [name, { file, name }]));
  known.set(file, origins);
  for (const [, list, path] of text.matchAll(REEXPORT)) {
    const theirs = originsOf(resolve(dirname(file), path!));
    if (list === undefined) for (const [name, origin] of theirs) origins.set(name, origin);
    else for (const { outer, inner } of valuesIn(list)) origins.set(inner, originIn(theirs, outer));
  }
  return origins;
}

function originIn(origins: Map<string, Origin>, name: string): Origin {
  const origin = origins.get(name);
  if (origin === undefined) throw new Error(`'${name}' is imported, but no file exports it`);
  return origin;
}

/** The text of the source file `file`, with its imports of entries replaced. */
export function withDirectImports(file: string, text: string): string {
  const imported = (list: string, path: string): (Origin & { local: string })[] => {
    const origins = originsOf(resolve(dirname(file), path));
    return valuesIn(list).map(({ outer, inner }) => ({
      ...originIn(origins, outer),
      local: inner,
    }));
  };
  return text
    .replace(STATIC_IMPORT, (_, list: string, path: string) =>
      imported(list, path)
        .map(({ name, local, file }) => `import { ${name} as ${local} } from ${quoted(file)};`)
        .join(" "),
    )
    .replace(DYNAMIC_IMPORT, (_, list: string, path: string) => {
      const bindings = imported(list, path).map(
        ({ name, local, file }) => `{ ${name}: ${local} } = await import(${quoted(file)})`,
      );
      return `const ${bindings.join(", ")}`;
    })
    .replace(DYNAMIC_MEMBER, (_, path: string, member: string) => {
      const { name, file } = imported(member, path)[0]!;
      return `(await import(${quoted(file)})).${name}`;
    });
}

function loaderOf(file: string): "ts" | "tsx" {
  return file.endsWith(".tsx") ? "tsx" : "ts";
}

function quoted(path: string): string {
  return JSON.stringify(path);
}

export const directImports: BunPlugin = {
  name: "direct-imports",
  setup(build) {
    build.onLoad({ filter: /\.tsx?$/ }, ({ path }) => ({
      contents: withDirectImports(path, readFileSync(path, "utf8")),
      loader: loaderOf(path),
    }));
  },
};
