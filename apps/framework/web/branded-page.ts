import { hash } from "node:crypto";
import type { Logo, ServedBrand } from "@lockstep/gateway/brand";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import { accentIn } from "./accent-colour.ts";
import { UNLISTED_ROUTE } from "./unlisted-route.ts";

/** Returns a function that gives a built page the brand's logo and colour. The shell finds the logo in `data-brand`. */
export function branding(brand: ServedBrand | undefined): (html: string) => string {
  if (brand === undefined) return (html) => html;
  const { logo, colour } = brand;
  const address = logo === undefined ? "" : addressOf(logo);
  // More specific than `tokens.css`, whatever the order of the sheets.
  const style =
    colour === undefined
      ? ""
      : `<style>html:root{--accent:${accentIn("dark", colour)}}` +
        `html:root[data-theme=light]{--accent:${accentIn("light", colour)}}</style>`;
  return (html) =>
    html
      .replace("<html ", `<html data-brand="${address}" `)
      .replace(/<link rel="icon"[^<>]*>/, (own) => (logo ? `<link rel="icon" href="${address}">` : own))
      .replace("</head>", `${style}</head>`);
}

/** Serves the brand's logo among the page's files. */
export const logoRoute: GatewayPlugin = async (app) => {
  const logo = app.brand?.logo;
  if (logo === undefined) return;
  app.get(addressOf(logo), UNLISTED_ROUTE, (_request, reply) =>
    reply
      .type(logo.type)
      .header("cache-control", "public, max-age=31536000, immutable")
      // An SVG file may have scripts, which must not run when it is opened as a page.
      .header(
        "content-security-policy",
        "default-src 'none'; style-src 'unsafe-inline'; img-src data:; sandbox",
      )
      .send(logo.content),
  );
};

const addressOf = ({ content }: Logo): string => `/assets/logo-${hash("sha256", content).slice(0, 12)}`;
