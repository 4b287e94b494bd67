/**
 * Reads `https://shop.example,http://localhost:5173`: sites whose pages may call the nodes from a browser.
 *
 * @throws RangeError that shows the correct form
 */
export function parseOrigins(text: string): string[] {
  return text.split(",").map((part) => parseOrigin(part.trim()));
}

/** Origins of a gateway's own page. A browser sends another origin for localhost than for 127.0.0.1. */
export function originsOf(gatewayUrl: string): string[] {
  const byName = gatewayUrl.replace("//127.0.0.1:", "//localhost:");
  return byName === gatewayUrl ? [gatewayUrl] : [gatewayUrl, byName];
}

function parseOrigin(text: string): string {
  if (text === "*") {
    throw new RangeError("list the origins: with *, any web page could read this cluster's development key");
  }
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (url === undefined || !/^https?:$/.test(url.protocol)) {
    throw new RangeError(
      `${JSON.stringify(text)} is not an origin: write https://shop.example or http://localhost:5173`,
    );
  }
  if (url.href !== `${url.origin}/`) {
    throw new RangeError(`an origin has no path: write ${url.origin} instead of ${JSON.stringify(text)}`);
  }
  return url.origin;
}
