import type { Child, FC } from "hono/jsx";
import type { ProblemBody } from "../../../reports/status/mod.ts";
import {
  type Choice,
  type Field,
  type Form,
  type FormInput,
  type Section,
  WAS,
} from "../forms/form.ts";
import { t } from "../frame.ts";
import { Page } from "../layout.tsx";
import { Refused, Said } from "../parts.tsx";

interface Props {
  form: Form;
  /** The form's own path, and the parameters of its address. */
  path: string;
  query: Record<string, string>;
  /** After a refusal: what was entered, and why it was refused. */
  input: FormInput | null;
  problem: ProblemBody | null;
}

export const FormView: FC<Props> = ({ form, path, query, input, problem }) => {
  const title = t(...form.title);
  const isLast = (form.command ?? form.example) !== undefined;
  return (
    <Page title={title}>
      <div>
        <h1>{title}</h1>
        {form.about && (
          <p class="faint">
            <Said text={form.about} />
          </p>
        )}
      </div>
      <form
        class="card stack editor"
        method={isLast ? "post" : "get"}
        action={isLast ? `${path}/dry-run?${new URLSearchParams(query)}` : path}
        autocomplete="off"
      >
        {problem && <Refused problem={problem} />}
        {!isLast && <input type="hidden" name="id" value={query["id"]} />}
        {form.sections.map((each) => each.fields.length > 0 && section(each, input))}
        <p class="row">
          <button class="primary" type="submit">
            {t(isLast ? "Dry run" : "Next")}
          </button>
          <a class="button" href="/ui/configuration">
            {t("Cancel")}
          </a>
          {isLast && (
            <span class="faint">{t("You see what a command would do before it runs.")}</span>
          )}
        </p>
      </form>
    </Page>
  );
};

function section({ legend, fields, folded }: Section, input: FormInput | null): Child {
  const grid = <div class="grid">{fields.map((field) => labelled(field, input))}</div>;
  return folded ? (
    <details open={fields.some(({ name }) => input?.isChanged(name))}>
      <summary>{t(legend)}</summary>
      {grid}
    </details>
  ) : (
    <fieldset>
      <legend>{t(legend)}</legend>
      {grid}
    </fieldset>
  );
}

function labelText(label: Field["label"]): string {
  return typeof label === "string" ? t(label) : label.name;
}

function labelled(field: Field, input: FormInput | null): Child {
  const { name, label, help, required, value = "" } = field;
  const id = `field-${encodeURIComponent(name)}`;
  const was = input?.has(WAS + name) ? input.get(WAS + name) : input?.has(name) ? "" : value;
  return (
    <div class="field">
      <label for={id} class={required ? "required" : undefined}>
        {labelText(label)}
      </label>
      {control(field, id, input?.has(name) ? input.get(name) : value)}
      {was !== "" && <input type="hidden" name={WAS + name} value={was} />}
      <small id={`${id}-help`}>
        {typeof help === "string" ? t(help) : <Said text={help?.said ?? ""} />}
      </small>
    </div>
  );
}

function control(field: Field, id: string, value: string): Child {
  const { name, required, choices, suggestions, placeholder = "" } = field;
  const shared = { id, name, required, "aria-describedby": `${id}-help` };
  if (choices !== undefined) {
    const option = (choice: Choice): Child => (
      <option value={choice.value} selected={choice.value === value}>
        {choice.value === "" && placeholder !== ""
          ? t("default: {0}", placeholder)
          : labelText(choice.label ?? { name: choice.value })}
      </option>
    );
    const groups = [...Map.groupBy(choices, ({ group }) => group)];
    return (
      <select {...shared}>
        {groups.map(([group, all]) =>
          group === undefined ? (
            all.map(option)
          ) : (
            <optgroup label={group}>{all.map(option)}</optgroup>
          ),
        )}
      </select>
    );
  }
  return (
    <>
      <input
        {...shared}
        type={field.type ?? "text"}
        value={value}
        placeholder={placeholder}
        list={suggestions && `${id}-list`}
        autocomplete={field.type === "password" ? "new-password" : "off"}
        autocapitalize="off"
        spellcheck={false}
      />
      {suggestions && (
        <datalist id={`${id}-list`}>
          {suggestions.map((each) => (
            <option value={each} />
          ))}
        </datalist>
      )}
    </>
  );
}
