import type { FC } from "hono/jsx";
import { INFINITY_SCORE } from "../../base/mod.ts";
import type { NodeState, ResourceState } from "../../overview/mod.ts";
import { t } from "../frame.ts";
import { NodeLink, ResourceLink, StateChip } from "../parts.tsx";
import { idleState, TONES } from "../summary.ts";

/** So many columns can have the same width. */
const FEW_NODES = 6;

/** Resources down, nodes across. */
export const Matrix: FC<{ nodes: NodeState[]; resources: ResourceState[] }> = ({
  nodes,
  resources,
}) => (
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
        {resources.map((resource) => (
          <Row resource={resource} nodes={nodes} />
        ))}
      </tbody>
    </table>
  </div>
);

const Row: FC<{ resource: ResourceState; nodes: NodeState[] }> = ({ resource, nodes }) => {
  const idle = idleState(resource);
  return (
    <tr>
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
  const { id, instances, failCounts } = resource;
  const here = Map.groupBy(
    instances.filter((each) => each.node === node),
    ({ state }) => state,
  );
  const failures = Object.hasOwn(failCounts, node) ? failCounts[node]! : 0;
  return (
    <td>
      {[...here].map(([state, { length }]) => (
        <span class={`chip ${TONES[state]}`} data-moves={instances.length === 1 ? id : undefined}>
          {t(state)}
          {length > 1 && ` ×${length}`}
        </span>
      ))}
      {failures > 0 && (
        <small>{t("failures: {0}", failures >= INFINITY_SCORE ? "∞" : failures)}</small>
      )}
    </td>
  );
};
