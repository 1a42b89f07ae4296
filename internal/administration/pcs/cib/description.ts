import type { PcsContext } from "../frame/context.ts";
import type { Options } from "../frame/options.ts";
import { CommandLineError, error, LibraryError } from "../frame/report.ts";
import { notFound, RESOURCE_TAGS, typeNames } from "./find.ts";
import { elementsById } from "./ids.ts";

const DESCRIBED = [...RESOURCE_TAGS, "acl_permission", "acl_role", "alert", "node", "recipient"];

/** `cib element description ID [TEXT]`: shows or sets it; an empty text removes it. */
export async function descriptionVerb(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly(["-f"]);
  const [id, text] = argv;
  if (id === undefined || argv.length > 2) throw new CommandLineError();
  const [element] = elementsById(await context.cib(), id);
  if (element === undefined) throw new LibraryError(notFound(id, []));
  if (!DESCRIBED.includes(element.name)) {
    throw new LibraryError(
      error(
        `'${id}' is ${typeNames([element.name], true)}, descriptions are only supported for ` +
          typeNames(DESCRIBED),
      ),
    );
  }
  if (text === undefined) {
    const description = element.get("description") ?? "";
    if (description !== "") context.print(description);
    return;
  }
  if (text === "") element.unset("description");
  else element.set("description", text);
  await context.pushCib();
}
