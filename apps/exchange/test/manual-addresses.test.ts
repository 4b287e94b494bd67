import { manualPlugin } from "@lockstep/web/manual-plugin";
import { manualRedirects, movedSections } from "@lockstep/web/manual-redirects";
import { buildPage } from "@lockstep/web/page-build";
import { beforeAll, expect, test } from "vitest";
import { startTestGateway, type TestGateway } from "../../../gateway/test/test-gateway.ts";

/** Everything that release dccc272 served below `/manual/`, and the later pages that have left `docs`. */
const RELEASED = `
  contributing gateway loadtest architecture backup bots client command-line debugging exchange failures first-service
  first-steps fix formats glossary guarantees history jetstream keys limits mails markets members money monitoring
  operations packages partitions payments performance programming-model replication scenarios service-reference service
  services sign-in sizing storage style testing theatre ticketing tickets tutorial upgrades versions web-ui
  release-notes
  files/Dockerfile files/Dockerfile.dockerignore files/alerts.yml files/compose.yml files/lockstep.service
  files/theatre-codes.png files/theatre-drawing.png files/theatre-hall.png files/theatre-new-show.png
  files/theatre-site.png files/trade.png`
  .trim()
  .split(/\s+/);

let served: TestGateway;
beforeAll(async () => {
  await buildPage();
  served = await startTestGateway({ plugins: [manualPlugin] });
  return () => served.gateway.close();
});

async function exists(url: string): Promise<boolean> {
  const [path, anchor] = url.split("#");
  const { statusCode, headers, body } = await served.gateway.app.inject(path);
  if (statusCode === 301) return exists(headers.location!);
  return statusCode === 200 && (anchor === undefined || body.includes(`id="${anchor}"`));
}

test("every address that a release served leads to a page or a file, and every redirect to its heading", async () => {
  const broken: string[] = [];
  for (const name of [...RELEASED, ...manualRedirects.keys()]) {
    if (!(await exists(`/manual/${name}`))) broken.push(name);
  }
  expect(broken).toEqual([]);
});

test("a link to a section that has left its page finds a notice, which leads to the new place", async () => {
  const addresses = Object.entries(movedSections).flatMap(([page, sections]) =>
    Object.entries(sections).flatMap(([anchor, target]) => [`${page}#${anchor}`, target]),
  );
  const broken: string[] = [];
  for (const address of addresses) if (!(await exists(`/manual/${address}`))) broken.push(address);
  expect(broken).toEqual([]);
});

test.each([
  ["event sourcing", "concepts"],
  ["OCO", "place-orders"],
  ["IOC", "place-orders"],
  ["VAT", "payments"],
  ["general admission", "open-a-theatre"],
  ["idempotency", "client-library"],
  ["webhook", "effects-and-webhooks"],
  ["GDPR", "sell-tickets"],
  ["crypto-shredding", "personal-data"],
  ["disaster recovery", "restore"],
  ["autocannon", "performance"],
])("a search for %s finds the page %s first", async (search, name) => {
  const { body } = await served.gateway.app.inject({ url: "/manual", query: { search } });
  expect(/<ul class="results"><li><a href="\/manual\/([\w-]*)/.exec(body)?.[1]).toBe(name);
});
