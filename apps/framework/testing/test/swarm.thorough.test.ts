import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { featuresOf } from "@lockstep/host/node-features";
import { expect, onTestFinished, test } from "vitest";
import { hasService, productFolders } from "../products.ts";
import { isActor } from "../system/actor.ts";
import { SeedRunner } from "../system/seed-runner.ts";
import { loadSimulation, shippedApplication } from "../system/simulations.ts";
import { EVERYBODY } from "../system/swarm.ts";
import { Totals } from "../system/totals.ts";

/** They need NATS servers, against which the release tests run them. */
const NOT_SIMULATED = ["jetstream", "publish"];
const LAST_SEED = 11;

const actors = (await loadSimulation(undefined)).scenarios.filter(isActor);

test("every feature of the application, and every example extension, has a simulated user", async () => {
  const application = await shippedApplication();
  // A fork may have deleted the only user of a built-in feature, such as the site.
  const isWhole = hasService(application, "exchange") && hasService(application, "ticketing");
  const features = (isWhole ? featuresOf(application) : application.features!).map(({ name }) => name);
  const examples = productFolders
    .map((folder) => join(folder, "extensions"))
    .flatMap((folder) => (existsSync(folder) ? readdirSync(folder) : []))
    .flatMap((file) => /^(.+)\.numbers\.json$/.exec(file)?.[1] ?? []);
  const used = actors.flatMap((actor) => [
    ...actor.features.map(({ name }) => name),
    ...(actor.builtIn ?? []),
  ]);
  expect([...features, ...examples].filter((name) => !used.includes(name))).toEqual(
    isWhole ? NOT_SIMULATED : [],
  );
});

test("on one cluster, all users and operators come to see what they must", async () => {
  const [runner, totals] = [new SeedRunner(), new Totals(actors)];
  onTestFinished(() => runner.close());
  for (let seed = 1; seed <= LAST_SEED && totals.unseen(0).length > 0; seed += 2) {
    const outcome = await runner.run({ seed, scenario: EVERYBODY });
    expect(outcome.violation, `npm run simulate -- --scenario ${EVERYBODY} --seed ${seed}`).toBeUndefined();
    totals.add(outcome);
  }
  expect(totals.unseen(0)).toEqual([]);
  expect(totals.table()).toMatch(/^\d+ of \d+ feature pairs ran together$/m);
});
