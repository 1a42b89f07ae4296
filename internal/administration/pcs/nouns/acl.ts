import type { Noun, Route } from "../frame/route.ts";

const verbs = () => import("../acl/verbs.ts");
/** `delete` and `remove`, which are the same. */
function removal(prefix: string, what: string, about: string, run: NonNullable<Route["run"]>) {
  const route = (word: string): Route => ({
    run,
    usage: [{ synopsis: `${prefix} ${word} ${what}`, about }],
  });
  return { delete: route("delete"), remove: route("remove") };
}

export const acl: Noun = {
  default: "config",
  words: {
    config: {
      run: async () => (await verbs()).aclConfig,
      usage: [{ synopsis: "[config]", about: "Shows users, groups, roles and their rights." }],
    },
    enable: {
      run: async () => (await verbs()).aclEnable,
      usage: [{ synopsis: "enable", about: "Turns the enforcement of ACLs on." }],
    },
    disable: {
      run: async () => (await verbs()).aclDisable,
      usage: [
        {
          synopsis: "disable",
          about: "Turns ACLs off: every member of the group haclient has full access.",
        },
      ],
    },
    role: {
      words: {
        create: {
          run: async () => (await verbs()).roleCreate,
          usage: [
            {
              synopsis:
                "role create <role id> [description=<text>] " +
                "[((read | write | deny) (xpath <query> | id <id>))...]",
              about: "Creates a role with permissions on parts of the CIB.",
            },
          ],
        },
        ...removal(
          "role",
          "<role id> [--autodelete]",
          "Removes a role; with --autodelete also the users and groups that have no other role.",
          async () => (await verbs()).roleRemove,
        ),
        assign: {
          run: async () => (await verbs()).roleAssign,
          usage: [
            {
              synopsis: "role assign <role id> [to] user | group <name>",
              about: "Gives a role to a user or group.",
            },
          ],
        },
        unassign: {
          run: async () => (await verbs()).roleUnassign,
          usage: [
            {
              synopsis: "role unassign <role id> [from] user | group <name> [--autodelete]",
              about:
                "Unassigns a role; --autodelete also deletes a user or group that has no other role.",
            },
          ],
        },
      },
    },
    user: {
      words: {
        create: {
          run: async () => (await verbs()).userCreate,
          usage: [
            {
              synopsis: "user create <name> [<role id>]...",
              about: "Creates an ACL entry for a user of the system.",
            },
          ],
        },
        ...removal(
          "user",
          "<name>",
          "Deletes the ACL entry of a user.",
          async () => (await verbs()).userRemove,
        ),
      },
    },
    group: {
      words: {
        create: {
          run: async () => (await verbs()).groupCreate,
          usage: [
            {
              synopsis: "group create <name> [<role id>]...",
              about: "Creates an ACL entry for a group of the system.",
            },
          ],
        },
        ...removal(
          "group",
          "<name>",
          "Deletes the ACL entry of a group.",
          async () => (await verbs()).groupRemove,
        ),
      },
    },
    permission: {
      words: {
        add: {
          run: async () => (await verbs()).permissionAdd,
          usage: [
            {
              synopsis:
                "permission add <role id> ((read | write | deny) (xpath <query> | id <id>))...",
              about: "Adds permissions to a role.",
            },
          ],
        },
        ...removal(
          "permission",
          "<id>",
          "Removes a permission.",
          async () => (await verbs()).permissionRemove,
        ),
      },
    },
  },
};
