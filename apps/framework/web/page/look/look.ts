import { effect, type Signal, signal } from "@preact/signals";

export interface Look {
  readonly theme: "dark" | "light";
  /** Settings of features. Like the theme, each is a `data-` attribute of the root element, for style sheets. */
  readonly [setting: string]: string | undefined;
}

const STORED = "lockstep.look";

export const look: Signal<Look> = signal(storedLook());

function storedLook(): Look {
  const theme = matchMedia("(prefers-color-scheme: light)").matches ? "light" : "dark";
  const usual: Look = { theme };
  try {
    return { ...usual, ...(JSON.parse(localStorage.getItem(STORED) ?? "{}") as Partial<Look>) };
  } catch {
    return usual; // The browser forbids storage, or the text is damaged: only the theme is lost.
  }
}

export function changeLook(changes: Partial<Look>): void {
  look.value = { ...look.peek(), ...changes };
  localStorage.setItem(STORED, JSON.stringify(look.peek()));
}

effect(() => {
  Object.assign(document.documentElement.dataset, look.value);
});

/** Returns the present colour of a token in tokens.css, for drawings without a style sheet. */
export function styleColour(name: string): string {
  return getComputedStyle(document.documentElement).getPropertyValue(name).trim();
}
