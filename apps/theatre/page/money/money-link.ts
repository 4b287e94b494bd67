/**
 * Returns the address of a page below `/staff/money` on the screen Accounting. A plain link to it would leave the web UI,
 * and so not be signed for staff with an API key.
 *
 * @param rest such as `/bank` or `?hold=7`
 */
export function moneyLink(rest: string): string {
  return `#money/${encodeURIComponent(rest)}`;
}
