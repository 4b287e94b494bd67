import { expect, test } from "vitest";
import { productApplications } from "../products.ts";
import { testKit } from "../test-kit.ts";

/** Number of requests; larger runs find more: `ANY_REQUESTS=100000 ANY_SEED=2`. */
const count = Number(process.env["ANY_REQUESTS"] ?? 500);
const seed = Number(process.env["ANY_SEED"] ?? 1);
const applications = await productApplications();

test.each(applications.map((application) => [application.name, application] as const))(
  "whatever is sent, the %s answers",
  (_name, application) => {
    const played = (): void =>
      testKit(application)(({ sendAnything }) => sendAnything(count, seed), { variants: [] });
    expect(played).not.toThrow();
  },
);
