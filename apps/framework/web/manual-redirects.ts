/**
 * Pages that a release served at `/manual/NAME` and that have since been merged or renamed: the former name, and the
 * page (with an optional `#anchor`) that has the content now.
 */
export const manualRedirects: ReadonlyMap<string, string> = new Map<string, string>([
  ["failures", "guarantees#failure-modes"],
  ["mails", "emails"],
  ["ticketing", "shows"],
]);
