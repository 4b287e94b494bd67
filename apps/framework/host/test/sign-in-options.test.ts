import { expect, test } from "vitest";
import { localPath } from "../features/sign-in/page-address.ts";
import { parseIssuer } from "../features/sign-in/provider-options.ts";

test.each([
  ["/staff/", "/staff/"],
  ["/", "/"],
  ["//evil.example", "/"],
  ["/\\evil.example", "/"],
  ["https://evil.example/", "/"],
  ["/staff?next=//evil.example", "/"],
  [["/staff/"], "/"],
  [undefined, "/"],
])("after the sign-in, %j leads to %s of this site", (asked, path) => {
  expect(localPath(asked)).toBe(path);
});

test("a provider's issuer has TLS, unless it is on this machine", () => {
  for (const issuer of ["https://login.example", "https://login.example/tenant/", "http://127.0.0.1:4000"]) {
    expect(parseIssuer(issuer)).toBe(issuer);
  }
  for (const issuer of ["http://login.example", "login.example", "ftp://login.example", ""]) {
    expect(() => parseIssuer(issuer)).toThrow(/such as https:\/\/login\.example/);
  }
});
