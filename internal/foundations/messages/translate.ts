import { CHINESE, CHINESE_TERMS } from "./chinese.ts";
import { english, type Message, valueText } from "./message.ts";

/**
 * A message in Chinese. A part with the code `english` has no code of its own. Unless it is one of the
 * terms, the whole message stays English.
 */
export function chinese(message: Message): string {
  let isComplete = true;
  const render = ({ code, values }: Message): string => {
    if (code === "english") {
      const text = CHINESE_TERMS.get(String(values["text"]));
      isComplete &&= text !== undefined;
      return text ?? "";
    }
    return CHINESE[code].replace(/\{(\w+)\}|\[(\w+)\]/g, (_, name?: string, term?: string) => {
      const text = valueText(values[name ?? term!] ?? "", render, "；");
      return (term && CHINESE_TERMS.get(text)) || text;
    });
  };
  const text = render(message);
  return isComplete ? text : english(message);
}
