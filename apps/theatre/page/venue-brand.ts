import { effect, type Signal, signal } from "@preact/signals";
import { isDevelopment } from "@lockstep/web/page/session/session.ts";
import { type Brand, brand } from "@lockstep/web/page/shell/features.ts";
import { firstScreen } from "@lockstep/web/page/shell/visible-features.ts";

/** Path of the public site's programme: `/`, or another one in the demo. Undefined without a site, and until `loadBrand`. */
export const siteHome: Signal<string | undefined> = signal();

/** Looks for a site where there can be one: beside a back office at `/staff`, and in the demo. */
export function followBrand(): void {
  effect(() => {
    // Without an answer, the header keeps the application's name.
    if (firstScreen() !== undefined || isDevelopment.value) loadBrand().catch(console.warn);
  });
}

/** Asks whether the node has a public site. If this page is that site's back office, the header gets its name and logo. */
export async function loadBrand(): Promise<void> {
  const response = await fetch("/brand.json");
  if (!response.ok) return;
  const { home = "/", ...venue } = (await response.json()) as Brand & { readonly home?: string };
  siteHome.value = home;
  if (firstScreen() !== undefined) brand.value = venue;
}
