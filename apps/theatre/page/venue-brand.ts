import { type Brand, brand } from "@lockstep/web/page/shell/features.ts";

/** Puts the venue's name and logo into the header, if the node has a public site. */
export async function loadBrand(): Promise<void> {
  const response = await fetch("/brand.json");
  if (response.ok) brand.value = (await response.json()) as Brand;
}
