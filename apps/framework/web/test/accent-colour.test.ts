import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { accentIn, contrastOf } from "../accent-colour.ts";

const [dark, light] = readFileSync(new URL("../page/look/tokens.css", import.meta.url), "utf8").split(
  '[data-theme="light"]',
);
const SHEETS = { dark, light };
const tokenIn = (sheet: string, name: string): string => new RegExp(`--${name}: (#\\w{6});`).exec(sheet)![1];

test("the contrast is WCAG's", () => {
  expect(contrastOf("#000000", "#ffffff")).toBeCloseTo(21);
  expect(contrastOf("#ffffff", "#767676")).toBeCloseTo(4.54);
});

test.each(["dark", "light"] as const)(
  "in the %s theme, any accent is readable, and so is the text on it",
  (theme) => {
    const others = ["background", "panel", "selected", "control", "on-colour"].map((name) =>
      tokenIn(SHEETS[theme], name),
    );
    const steps = ["00", "22", "44", "66", "88", "aa", "cc", "ff"];
    const colours = steps.flatMap((red) =>
      steps.flatMap((green) => steps.map((blue) => `#${red}${green}${blue}`)),
    );
    const unreadable = colours
      .map((colour) => accentIn(theme, colour))
      .filter((accent) => others.some((other) => contrastOf(accent, other) < 4.5));
    expect(unreadable).toEqual([]);
    const readable = tokenIn(SHEETS[theme], "accent");
    expect(accentIn(theme, readable)).toBe(readable);
  },
);
