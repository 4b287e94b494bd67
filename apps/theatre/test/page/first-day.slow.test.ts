import { firstOfFreePorts } from "@lockstep/test-kit/processes/node-network";
import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { startApplication } from "@lockstep/test-kit/processes/node-start";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { violations } from "../../../framework/web/test/accessibility.ts";
import { hasBrowser, sharedBrowser } from "../../../framework/web/test/browser.ts";

afterAll(stopProcesses);

test.skipIf(!hasBrowser)(
  "in production, the printed link makes one operator, who sets up the venue in the browser",
  async () => {
    const browser = await sharedBrowser();
    const [gateway, client, peer] = await firstOfFreePorts(3, 1);
    const ports = ["--port", `${gateway}`, "--client-port", `${client}`, "--peer-port", `${peer}`];
    const args = [
      "--production",
      "--nodes",
      "1",
      "--data",
      makeDirectory(),
      "--site",
      makeDirectory(),
      ...ports,
    ];
    const node = await startApplication("apps/theatre/dist/main.js", args);
    const [address, link] = /http\S+#sign-in-setup\/(\S+)/.exec(node.output)!;
    const claim = async (text: string): Promise<number> => {
      const body = JSON.stringify({ link: text, name: "Eve", mail: "eve@example.org" });
      const headers = { "content-type": "application/json" };
      return (await fetch(new URL("/v1/session/setup", address), { method: "POST", headers, body })).status;
    };
    expect(await claim(`x${link}`)).toBe(401);

    const page = await browser.newPage();
    onTestFinished(() => page.close());
    page.setDefaultTimeout(90_000);
    await page.goto(address);
    await page.getByLabel("Your name").fill("Olga");
    await page.getByLabel("Email address").fill("olga@example.org");
    await page.getByRole("button", { name: "Create and sign in" }).click();
    // A theatre without shows opens on its next step.
    await page.getByRole("radio", { name: "Halls", checked: true }).waitFor();
    expect(await claim(link!)).toBe(422);
    await page.getByLabel("Hall name").fill("Old Town Hall");
    await page.getByRole("button", { name: "Create hall" }).click();
    await page.getByText("Old Town Hall has 140 seats.").waitFor();
    await page.goto(new URL("/staff/", address).href);
    await page.getByRole("radio", { name: "New show", checked: true }).waitFor();

    await page.getByRole("link", { name: "Box office", exact: true }).click();
    await page.getByRole("region", { name: "At a glance" }).getByText("Owed to guests: nothing").waitFor();
    expect(await page.getByText("Try this").count()).toBe(0);
    await page.getByRole("link", { name: "Theatre", exact: true }).click();
    await page.getByRole("radio", { name: "Settings" }).click();
    await page.getByLabel("Account holder").fill("Old Town Theatre");
    for (const [iban, answer] of [
      ["DE89 3704 0044 0532 0130 01", "mistyped"],
      ["DE89 3704 0044 0532 0130 00", "name this account"],
    ] as const) {
      await page.getByLabel("IBAN").fill(iban);
      await page.getByRole("button", { name: "Save the bank account" }).click();
      await page.getByText(answer).waitFor();
    }
    await page.getByLabel("Fee per ticket").fill("2,50");
    await page.getByRole("button", { name: "Save the return policy" }).click();
    await page.getByText("Guests see the change now.").waitFor();
    expect(await violations(page)).toEqual([]);
  },
);
