import { expect, test } from "bun:test";
import { form } from "../../../internal/frontends/api/remote/form.ts";
import { unheededVariables } from "../../../internal/host/daemon/unheeded-variables.ts";
import { parseDefaults } from "../../../internal/host/os/defaults-file.ts";

test("a defaults file may have spaces around its equals signs", () => {
  expect(parseDefaults('A = 1\nB= "x y"\nC= # none\n')).toEqual({ A: "1", B: "x y", C: "" });
});

test("a variable without effect is named", () => {
  const lines = unheededVariables({
    PCMK_schema_directory: "/ca",
    SBD_DEVICE: "",
    PCMK_debug: "yes",
  });
  expect(lines).toEqual([expect.stringContaining("PCMK_schema_directory")]);
});

test("settings sent to pcsd in Latin-1 are refused", () => {
  expect(form.read({}, "a=f%C3%BCr+5%")).toEqual({ a: "für 5%" });
  expect(() => form.read({}, "a=f%FCr")).toThrow("not proper UTF-8");
});
