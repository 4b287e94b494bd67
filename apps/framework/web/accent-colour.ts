/** WCAG 2, level AA, for ordinary text. */
const CONTRAST_MIN = 4.5;
const STEPS = 100;

/**
 * For each theme of `tokens.css`: the background on which an accent has the least contrast, and the value of a channel that is
 * farthest from it. The text on an accent, `--on-colour`, is farther from the accent than that background.
 */
const THEMES = {
  dark: { background: "#1d2733", away: 255 },
  light: { background: "#e7eff9", away: 0 },
} as const;

export type Theme = keyof typeof THEMES;

/**
 * Lightens or darkens a colour just enough that it is readable as a link in a theme, and that a button's text is readable on it.
 *
 * @param colour `#rrggbb`, as is the result
 */
export function accentIn(theme: Theme, colour: string): string {
  const { background, away } = THEMES[theme];
  for (let step = 0; ; step++) {
    const channels = channelsOf(colour).map((value) => Math.round(value + ((away - value) * step) / STEPS));
    const shade = `#${Buffer.from(channels).toString("hex")}`;
    if (contrastOf(shade, background) >= CONTRAST_MIN) return shade;
  }
}

/** Returns WCAG's contrast ratio of two colours, from 1 to 21. */
export function contrastOf(one: string, other: string): number {
  const luminances = [one, other].map(luminanceOf);
  return (Math.max(...luminances) + 0.05) / (Math.min(...luminances) + 0.05);
}

function luminanceOf(colour: string): number {
  const [red, green, blue] = channelsOf(colour)
    .map((value) => value / 255)
    .map((share) => (share <= 0.04045 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4));
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

const channelsOf = (colour: string): number[] => [...Buffer.from(colour.slice(1), "hex")];
