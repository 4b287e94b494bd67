import type { JSX } from "preact";
import { later } from "@lockstep/web/page/controls/later.tsx";
import { isDevelopment } from "@lockstep/web/page/session/session.ts";
import { isOpen } from "@lockstep/web/page/shell/shell.tsx";
import { siteHome } from "../venue-brand.ts";

let ThingsToTry: ReturnType<typeof later> | undefined;

/** Suggestions below the counter and the door, for the developer in the demo. No other page loads their code. */
export function DemoFooter(): JSX.Element | null {
  const isDemo = isDevelopment.value && (siteHome.value ?? "/") !== "/";
  if (!isDemo) return null;
  // On any screen, because the visitor may kill the node that serves the code before coming here.
  ThingsToTry ??= later(import("./things-to-try.tsx").then((module) => module.ThingsToTry));
  return ["office", "door"].some(isOpen) ? <ThingsToTry /> : null;
}
