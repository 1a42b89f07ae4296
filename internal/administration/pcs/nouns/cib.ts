import type { Noun, Route } from "../frame/route.ts";

/** `description`, which three nouns have. `words` stand between the noun and the id in the help. */
export function descriptionRoute(words: string, what: string): Route {
  return {
    run: async () => (await import("../cib/description.ts")).descriptionVerb,
    usage: [
      {
        synopsis: `${words} <id> [<text>]`,
        about: `Shows the description of ${what}, or sets it. An empty text removes it.`,
      },
    ],
  };
}

export const cib: Noun = {
  heading: "<command>",
  words: {
    element: {
      words: {
        description: descriptionRoute(
          "element description",
          "a resource, node, alert, recipient, ACL role or ACL permission",
        ),
      },
    },
  },
};
