import type { FC } from "hono/jsx";
import { INFINITY_SCORE } from "../../../foundations/base/mod.ts";
import type { NodeState, ResourceState } from "../../../reports/status/mod.ts";
import { t } from "../frame.ts";
import { NodeLink, ResourceLink, StateChip } from "../parts.tsx";
import { idleState, jobPhrase, TONES } from "../summary.ts";

/** So many columns can have the same width. */
const FEW_NODES = 6;

/** Shows a group or bundle as one row, until the reader unfolds it. */
export interface Folding {
  isOpen(id: string): boolean;
  /** The address of this page with that group folded the other way. */
  toggle(id: string): string;
}

/** Resources down, nodes across. */
export const Matrix: FC<{
  nodes: NodeState[];
  resources: ResourceState[];
  folding?: Folding | undefined;
}> = ({ nodes, resources, folding }) => (
  <div class="scroll">
    <table
      class={nodes.length <= FEW_NODES ? "matrix few" : "matrix"}
      aria-label={t("What runs where")}
    >
      <colgroup>
        <col />
        {nodes.map(({ state }) => (
          <col class={TONES[state]} />
        ))}
      </colgroup>
      <thead>
        <tr>
          <th scope="col">{t("Resource")}</th>
          {nodes.map(({ name, state }) => (
            <th scope="col">
              <NodeLink name={name} />
              <StateChip state={state} />
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {[...Map.groupBy(resources, ({ id, parents }) => parents[0] ?? id)].map(([id, members]) => {
          const folds = folding !== undefined && members.length > 1;
          return (
            <>
              {folds && <GroupRow id={id} members={members} nodes={nodes} folding={folding} />}
              {(!folds || folding.isOpen(id)) &&
                members.map((resource) => (
                  <Row resource={resource} nodes={nodes} isMember={folds} />
                ))}
            </>
          );
        })}
      </tbody>
    </table>
  </div>
);

const GroupRow: FC<{
  id: string;
  members: ResourceState[];
  nodes: NodeState[];
  folding: Folding;
}> = ({ id, members, nodes, folding }) => {
  const isOpen = folding.isOpen(id);
  const idle = Map.groupBy(
    members.flatMap((each) => idleState(each) ?? []),
    (state) => state,
  );
  const whole: ResourceState = {
    ...members[0]!,
    id,
    instances: members.flatMap(({ instances }) => instances),
    failCounts: Object.fromEntries(
      nodes.map(({ name }) => [
        name,
        members.reduce((sum, each) => sum + failuresOn(each, name), 0),
      ]),
    ),
  };
  return (
    <tr id={`fold-${id}`}>
      <th scope="row">
        <a
          class="fold"
          href={folding.toggle(id)}
          aria-label={t(isOpen ? "Fold {0}" : "Unfold {0}", id)}
        >
          {isOpen ? "▾" : "▸"}
        </a>
        <ResourceLink id={id} /> <span class="faint">{t("{0} resources", members.length)}</span>{" "}
        {[...idle].map(([state, { length }]) => (
          <span class={`chip ${TONES[state]}`}>
            {t(state)} ×{length}
          </span>
        ))}
      </th>
      {nodes.map(({ name }) => (
        <Cell resource={whole} node={name} />
      ))}
    </tr>
  );
};

function failuresOn({ failCounts }: ResourceState, node: string): number {
  return Object.hasOwn(failCounts, node) ? failCounts[node]! : 0;
}

const Row: FC<{ resource: ResourceState; nodes: NodeState[]; isMember: boolean }> = ({
  resource,
  nodes,
  isMember,
}) => {
  const idle = idleState(resource);
  return (
    <tr class={isMember ? "unfolded" : undefined}>
      <th scope="row">
        <ResourceLink id={resource.id} /> {idle && <StateChip state={idle} />}
        <small>{[...resource.parents, resource.agent].join(" · ")}</small>
      </th>
      {nodes.map(({ name }) => (
        <Cell resource={resource} node={name} />
      ))}
    </tr>
  );
};

const Cell: FC<{ resource: ResourceState; node: string }> = ({ resource, node }) => {
  const { id, instances } = resource;
  const here = Map.groupBy(
    instances.filter((each) => each.node === node),
    ({ state }) => state,
  );
  const failures = failuresOn(resource, node);
  const job = resource.jobs?.find((each) => each.node === node);
  return (
    <td>
      {[...here].map(([state, { length }]) => (
        <span class={`chip ${TONES[state]}`} data-moves={instances.length === 1 ? id : undefined}>
          {t(state)}
          {length > 1 && ` ×${length}`}
        </span>
      ))}
      {job && <small>{t(jobPhrase(job), job.unit)}</small>}
      {failures > 0 && (
        <small>{t("failures: {0}", failures >= INFINITY_SCORE ? "∞" : failures)}</small>
      )}
    </td>
  );
};
