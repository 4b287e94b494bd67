import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { makeDirectory } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { expect, onTestFinished, test } from "vitest";
import { TestMailServer } from "@lockstep/test-kit/providers/mail-server";
import { startPublicNode } from "../../framework/host/test/public-node.ts";
import { application } from "../application.ts";
import { LockstepClient } from "../client/index.ts";

test("the email with a sign-in code has the venue's name as sender and in its subject", async () => {
  const server = await TestMailServer.start();
  const site = makeDirectory();
  writeFileSync(join(site, "site.json"), JSON.stringify({ name: "Small Theatre" }));
  const options = { site, mail: `smtp://127.0.0.1:${server.port}`, mailFrom: "tickets@theatre.example" };
  const { node, operator } = await startPublicNode(application, options);
  const client = new LockstepClient({ urls: node.url, ...operator });
  onTestFinished(async () => {
    client.close();
    await node.stop();
    await server.stop();
  });
  const mail = "ann@example.org";
  await client.command("access.link-identity", { principalId: 1, kind: "mail", identity: mail });
  await node.gateway.app.inject({ method: "POST", url: "/v1/session/code", payload: { mail } });
  await until(() => server.received.length > 0, "the code is sent");
  expect(server.received[0]!.text).toContain("From: Small Theatre <tickets@theatre.example>");
  expect(server.received[0]!.text).toContain("Subject: Small Theatre: your sign-in code");
});
