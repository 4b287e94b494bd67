import { describe, expect, test } from "vitest";
import { aliasSources } from "../old-paths/alias-sources.ts";
import { planAliases } from "../old-paths/aliases.ts";
import { value } from "../old-paths/derived-exports.ts";
import type { Moves } from "../old-paths/move-table.ts";
import { parseSurfaces } from "../packaging/surface.ts";

describe("the table of moves", () => {
  /** Returns the code of each alias, and the problems. A line of a surface is a module with its exports. */
  function plan(released: string, present: string, moves: Moves): Record<string, unknown> {
    const surface = parseSurfaces([present]);
    const old = parseSurfaces([released]);
    const { aliases, problems } = planAliases(old, surface, moves);
    const codes = aliases.map((alias) => {
      const { code } = aliasSources(alias, old.get(alias.module)!, alias.module, surface);
      return [
        alias.module,
        code
          .split("\n")
          .slice(0, -2)
          .filter((line) => !line.startsWith('import "')),
      ];
    });
    return { ...Object.fromEntries(codes), problems };
  }

  test("names a module or an export that has vanished, and a row that nothing needs", () => {
    expect(plan("a/one x y | T\na/two z", "a/one x", { "a/three": "a/one" })["problems"]).toEqual([
      "no row for a/one#{T, y}",
      "no row for a/two#{z}",
      "nothing needs the row a/three",
    ]);
  });

  test("does not take a type for a former value", () => {
    expect(plan("a/one X", "a/one | X", {})["problems"]).toEqual(["no row for a/one#{X}"]);
  });

  test("follows a module through a move of its own and then of its folder", () => {
    const moves = { "a/{one, two}": "a/inner/*", "a/inner/*": "b/*" };
    expect(plan("a/one x\na/two y\na/inner/deep/three z", "b/one x\nb/two y\nb/deep/three z", moves)).toEqual(
      {
        "a/one": ['export { x as x } from "../b/one.js";'],
        "a/two": ['export { y as y } from "../b/two.js";'],
        "a/inner/deep/three": ['export { z as z } from "../../../b/deep/three.js";'],
        problems: [],
      },
    );
  });

  test("gives an old path none of the names that its module has gained", () => {
    expect(plan("a/one x", "a/two x added", { "a/one": "a/two" })["a/one"]).toEqual([
      'export { x as x } from "./two.js";',
    ]);
  });

  test("finds each export of a split module in its part", () => {
    expect(plan("a/one x y", "a/left x\na/right y", { "a/one": ["a/left", "a/right"] })).toEqual({
      "a/one": ['export { x as x } from "./left.js";', 'export { y as y } from "./right.js";'],
      problems: [],
    });
  });

  test("follows renamed and derived exports into a module that has moved", () => {
    const moves = { "a/one#x": "#renamed", "a/one#y": value("<<a/one#x>> + 1", "number"), "a/*": "b/*" };
    expect(plan("a/one x y", "b/one renamed", moves)).toEqual({
      "a/one": [
        'import { renamed as $0 } from "../b/one.js";',
        'export { renamed as x } from "../b/one.js";',
        "export const y = $0 + 1;",
      ],
      problems: [],
    });
  });

  test("leaves out an export whose definition needs a module that a fork has deleted", () => {
    const moves = { "a/one#y": value("<<b/gone#z>>", "number") };
    expect(plan("a/one x y", "a/one x", moves)).toEqual({
      problems: ["no row for b/gone#z, which a definition names"],
    });
  });

  test("ends its search in rows that lead in a circle", () => {
    expect(plan("a/one x", "a/other x", { "a/one": "a/two", "a/two": "a/one" })["problems"]).toContain(
      "no row for a/one#{x}",
    );
  });
});
