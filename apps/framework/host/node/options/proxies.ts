import { isIP } from "node:net";

/** Fastify's names for private networks. */
const NETWORKS: readonly string[] = ["loopback", "linklocal", "uniquelocal"];

/** @throws RangeError that names the part that is neither an address nor a network */
export function parseProxies(text: string): string[] {
  const proxies = text.split(",").map((proxy) => proxy.trim());
  const unknown = proxies.find((proxy) => !NETWORKS.includes(proxy) && !isAddressOrNetwork(proxy));
  if (unknown === undefined) return proxies;
  throw new RangeError(
    `${JSON.stringify(unknown)} is neither an address such as 10.0.0.7, nor a network such as 10.0.0.0/8, nor one of ${NETWORKS.join(", ")}`,
  );
}

function isAddressOrNetwork(text: string): boolean {
  const [address = "", prefix, ...rest] = text.split("/");
  const bits = { 4: 32, 6: 128 }[isIP(address)];
  if (bits === undefined || rest.length > 0) return false;
  return prefix === undefined || (/^\d{1,3}$/.test(prefix) && Number(prefix) <= bits);
}
