import { expect, test } from "bun:test";
import { AddressQuestions } from "../../../../internal/engine/health/mod.ts";

const ADDRESS = "192.0.2.1";

/** `answers` has a sign for each question: `+` is answered, and `-` is not. */
function conclusions(answers: string): string[] {
  const told: string[] = [];
  let asked = 0;
  const questions = new AddressQuestions(
    { ask: () => ++asked > 0, heard: () => new Set(answers[asked - 1] === "+" ? [ADDRESS] : []) },
    (_, state) => told.push(state),
  );
  questions.begin(ADDRESS);
  while (asked <= answers.length) questions.tick();
  return told;
}

test.each(["-+", "--+", "+--+--+"])("two lost answers in a row are no silence: %s", (answers) => {
  expect(conclusions(answers)).toEqual(["failing"]);
});

test("three are", () => {
  expect([conclusions("---"), conclusions("+---")]).toEqual([["passing"], ["failing", "passing"]]);
});
