import type { Noun } from "../frame/route.ts";

export const property: Noun = {
  default: "config",
  words: {
    set: {
      run: async () => (await import("../property/set.ts")).propertySet,
      usage: [
        {
          synopsis: "set <property>=[<value>] ... [--force]",
          about: "Sets properties of the cluster; an empty value removes one.",
        },
      ],
    },
    unset: {
      run: async () => (await import("../property/set.ts")).propertyUnset,
      usage: [{ synopsis: "unset <property>... [--force]", about: "Removes properties." }],
    },
    config: {
      run: async () => (await import("../property/config.ts")).propertyConfig,
      usage: [
        {
          synopsis: "[config [<property>... | --all | --output-format <cmd|json|text>]]",
          about: "Shows the properties that are set; with --all, also the defaults of the others.",
        },
      ],
    },
    defaults: {
      run: async () => (await import("../property/config.ts")).propertyDefaults,
      usage: [
        { synopsis: "defaults [<property>... | --full]", about: "Shows the default values." },
      ],
    },
    describe: {
      run: async () => (await import("../property/describe.ts")).propertyDescribe,
      usage: [
        {
          synopsis: "describe [<property>... | --full] [--output-format <json|text>]",
          about: "Describes cluster properties.",
        },
      ],
    },
    get_cluster_properties_definition: {
      run: async () => (await import("../property/describe.ts")).propertyDefinition,
      hidden: true,
    },
  },
};
