/** All forms, by the name in their address. */
import { newColocation, newLocation, newOrder } from "./constraints.ts";
import { type Form, type FormSource, requireChange, settingSections } from "./form.ts";
import { groupMember, newClone, newGroup } from "./groups.ts";
import { DEFAULT_META, metaFields, OPERATION_META } from "./meta.ts";
import { editResource, newFenceDevice, newResource } from "./resources.ts";
import { newService } from "./service.ts";

const USUAL_PROPERTIES =
  /^(maintenance-mode|no-quorum-policy|(stonith|fencing)-(enabled|action|timeout)|priority-fencing-delay)$/;

async function properties(source: FormSource): Promise<Form> {
  const { properties: settings } = source.configuration;
  return {
    title: ["Edit the properties"],
    sections: settingSections(
      "property",
      ["Properties", "More properties"],
      await source.properties(),
      settings,
      ({ name }) => USUAL_PROPERTIES.test(name),
    ),
    command: (input) => ["property", "set", ...requireChange(input.changes("property"))],
  };
}

function defaults({ configuration }: FormSource): Form {
  return {
    title: ["Edit the resource defaults"],
    sections: [
      {
        legend: "Meta-attributes",
        fields: metaFields(DEFAULT_META, configuration.resourceDefaults),
      },
    ],
    command: (input) => ["resource", "defaults", "update", ...requireChange(input.changes("meta"))],
  };
}

function operationDefaults({ configuration }: FormSource): Form {
  const fields = metaFields(OPERATION_META, configuration.operationDefaults);
  const verb = ["resource", "op", "defaults", "update"];
  return {
    title: ["Edit the operation defaults"],
    sections: [{ legend: "Options", fields }],
    command: (input) => [...verb, ...requireChange(input.changes("meta"))],
  };
}

export const FORMS = {
  service: newService,
  resource: newResource,
  "fence-device": newFenceDevice,
  edit: editResource,
  group: newGroup,
  member: groupMember,
  clone: newClone,
  location: newLocation,
  colocation: newColocation,
  order: newOrder,
  properties,
  defaults,
  "operation-defaults": operationDefaults,
} satisfies Record<string, (source: FormSource) => Form | Promise<Form>>;

export type FormName = keyof typeof FORMS;
