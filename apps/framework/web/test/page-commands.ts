import { readdirSync, readFileSync } from "node:fs";
import { expect } from "vitest";

/**
 * Checks that each command that a page's sources send asks a question first, or is known to need none.
 *
 * @param questions commands that cannot be undone, with the question that each asks first
 * @param withoutQuestion the other commands, after their service: `accounts: deposit withdraw`
 */
export function expectQuestions(
  page: URL,
  questions: Readonly<Record<string, string>>,
  withoutQuestion: string,
): void {
  const source = sourceOf(page);
  let service = "";
  const harmless = withoutQuestion
    .trim()
    .split(/\s+/)
    .flatMap((word) => {
      if (!word.endsWith(":")) return `${service}.${word}`;
      service = word.slice(0, -1);
      return [];
    });
  const sent = found(source, /command\(\s*"(\w+\.[\w-]+)"/g);
  expect(sent.filter((name) => !(name in questions) && !harmless.includes(name))).toEqual([]);
  const asked = found(source, /\squestion=\{?["`]([^"`$]+)/g);
  expect(asked).toEqual(expect.arrayContaining(Object.values(questions)));
}

/** Joins all sources below a folder. */
export function sourceOf(root: URL): string {
  const names = readdirSync(root, { recursive: true, encoding: "utf8" }).filter((name) =>
    /\.tsx?$/.test(name),
  );
  return names.map((name) => readFileSync(new URL(name, root), "utf8")).join("\n");
}

export const found = (source: string, pattern: RegExp): string[] =>
  Array.from(source.matchAll(pattern), ([, text]) => text!);
