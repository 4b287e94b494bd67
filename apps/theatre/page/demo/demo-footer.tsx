import type { JSX } from "preact";
import { later } from "@lockstep/web/page/controls/later.tsx";
import { isDevelopment } from "@lockstep/web/page/session/session.ts";
import { isOpen } from "@lockstep/web/page/shell/shell.tsx";
import { siteHome } from "../venue-brand.ts";

let ThingsToTry: ReturnType<typeof later> | undefined;

/** Suggestions below the counter and the door, for the developer in the demo. No other page loads their code. */
export function DemoFooter(): JSX.Element | null {
  const isDemo = isDevelopment.value && (siteHome.value ?? "/") !== "/";
  if (!isDemo || !["office", "door"].some(isOpen)) return null;
  ThingsToTry ??= later(import("./things-to-try.tsx").then((module) => module.ThingsToTry));
  return <ThingsToTry />;
}
