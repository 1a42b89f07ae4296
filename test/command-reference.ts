/** The manual's reference of muster's own commands, from their declarations. test/reference.ts writes it. */
import { ownCommands } from "../cmd/commands.ts";
import { DAILY_COMMANDS } from "../internal/administration/daily/mod.ts";
import {
  type Form,
  JOB_OPTIONS,
  optionRows,
  paragraphsOf,
  synopsisOf,
  visibleForms,
} from "../internal/command-support/program/mod.ts";
import { CommonResult, keysOf } from "../internal/command-support/program/result-schema.ts";

const code = (text: string): string => `\`${text}\``;
const common = optionRows(JOB_OPTIONS);
const isCommon = (row: string[]): boolean => common.some((each) => `${each}` === `${row}`);

function prose(about: string | undefined): string[] {
  return paragraphsOf(about).map(({ text, isLiteral }) =>
    isLiteral ? `\`\`\`\n${text}\n\`\`\`` : text,
  );
}

async function itemsOf(form: Form): Promise<string[]> {
  const rows = optionRows(form.options);
  const usual = rows.filter(isCommon).map(([written]) => code(written));
  const keys = (await keysOf(form)).map(code).join(", ");
  return [
    ...rows.filter((row) => !isCommon(row)).map(([written, about]) => `${code(written)}: ${about}`),
    ...(usual.length > 0 ? [`Common options: ${usual.join(", ")}`] : []),
    ...(keys === "" ? [] : [`${form.document ? "Its own JSON has" : "Its JSON adds"} ${keys}`]),
  ];
}

const list = (items: string[]): string => items.map((item) => `* ${item}`).join("\n");

/** What all forms of a command have in common is said once, after them. */
async function formParts(name: string, forms: [string, Form][]): Promise<string[]> {
  const items = await Promise.all(forms.map(([, form]) => itemsOf(form)));
  const isShared = (item: string): boolean => items.every((own) => own.includes(item));
  const shared = forms.length > 1 ? items[0]!.filter(isShared) : [];
  const parts = forms.flatMap(([verb, form], at) => [
    `**${code(synopsisOf(name, verb, form))}**`,
    ...prose(form.about),
    list(items[at]!.filter((item) => !shared.includes(item))),
  ]);
  return shared.length > 0 ? [...parts, "For each of these:", list(shared)] : parts;
}

async function commandParts(): Promise<string> {
  const blocks: string[] = [];
  for (const [name, declared] of await ownCommands()) {
    blocks.push(`### muster ${name}`, ...prose(declared.about));
    if (name !== "move" && Object.hasOwn(DAILY_COMMANDS, name)) {
      const [form] = Object.values(declared.forms);
      const own = optionRows(form!.options).filter(([written]) => written === "--all");
      const more = own.map(([written, about]) => `${code(written)} means ${about}. `).join("");
      blocks.push(`**${code(synopsisOf(name, "", form!))}**`, ...prose(form!.about));
      blocks.push(
        `${more}Its options, JSON and exit codes are those of [muster move](#muster-move).`,
      );
      continue;
    }
    blocks.push(...(await formParts(name, visibleForms(declared))));
    const codes = Object.entries(declared.exitCodes).map(
      ([number, text]) => `**${number}** ${text}`,
    );
    blocks.push(`Exit codes: ${codes.join("; ")}.`);
  }
  return `${blocks.filter(Boolean).join("\n\n")}\n`;
}

export const COMMAND_PARTS = {
  "own-commands": await commandParts(),
  "common-json": Object.entries(CommonResult.shape)
    .map(([key, { description }]) => `* ${code(key)}: ${description}.\n`)
    .join(""),
};
