import type { HttpClient } from "@lockstep/gateway/client";

/** Default account of commands: the principal's first one. @throws Error if it has none */
export async function firstAccount(client: HttpClient): Promise<number> {
  const [first] = (await client.query("accounts.my-accounts", {})).accounts;
  if (first !== undefined) return first.accountId;
  throw new Error("this key owns no account: name one with --account, or have an operator open one");
}
