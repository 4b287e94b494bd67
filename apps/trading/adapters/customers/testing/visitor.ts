import { setTimeout as delay } from "node:timers/promises";
import { defineFeature, type Feature } from "@lockstep/host/feature";

/** Keeps an application's emails in memory. */
export class Mailbox {
  readonly emails: { readonly to: string; readonly subject: string; readonly text: string }[] = [];
  /** Takes the place of the feature `email`. */
  readonly feature: Feature = defineFeature({
    name: "email",
    mailer: async () => ({ send: async (email) => void this.emails.push(email), close: () => undefined }),
  });

  /** Signs in with an emailed code, as a browser does. @param name signs up. @returns the key of the session */
  async signIn(
    url: string,
    mail: string,
    name?: string,
  ): Promise<{ readonly key: string; readonly secret: string; readonly principalId: number }> {
    let cookie = "";
    const ask = async (path: string, body?: object): Promise<never> => {
      const sent = body && { method: "POST", body: JSON.stringify(body) };
      const headers = { cookie, "content-type": "application/json" };
      const response = await fetch(`${url}/v1/session${path}`, {
        ...sent,
        headers,
        signal: AbortSignal.timeout(30_000),
      });
      cookie = response.headers.getSetCookie().at(0)?.split(";", 1)[0] ?? cookie;
      if (!response.ok) throw new Error(await response.text());
      return response.json() as never;
    };
    const before = this.emails.length;
    const find = (): string | undefined =>
      this.emails.slice(before).find(({ to, subject }) => to === mail && subject.endsWith("code"))?.text;
    await ask("/code", { mail, name, isSignUp: name !== undefined });
    for (let turn = 0; turn < 500 && find() === undefined; turn++) await delay(10);
    await ask("/mail", { code: find()?.split(" ", 1)[0] });
    return (await ask(""))["session"];
  }
}
