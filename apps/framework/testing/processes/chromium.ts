import { existsSync } from "node:fs";
import { type Browser, chromium } from "playwright-core";

/** The headless shell opens a page in a third of the CPU time, because it draws no browser window around it. */
const PATHS = ["/usr/bin/chromium-headless-shell", "/usr/bin/chromium", "/usr/bin/chromium-browser"];
const FLAGS =
  "--headless --no-sandbox --disable-gpu --disable-quic --no-first-run --disable-background-networking " +
  "--disable-component-update --disable-sync";

const executablePath: string | undefined = PATHS.find((path) => existsSync(path));

export const hasChromium: boolean = executablePath !== undefined;

/** @param flags flags in addition to the usual ones @throws Error when Chromium is not installed */
export function launchChromium(...flags: readonly string[]): Promise<Browser> {
  if (executablePath === undefined) {
    throw new Error("Chromium is not installed: apt-get install chromium-headless-shell");
  }
  return chromium.launch({ executablePath, args: [...FLAGS.split(" "), ...flags] });
}
