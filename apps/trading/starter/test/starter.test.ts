import { Role } from "lockstep/contract";
import { testKit } from "lockstep/testing";
import { test } from "vitest";
import { application } from "../application.ts";

const operator = { name: "the operator", principalId: 1, roles: Role.Operator };

test("a new exchange has no markets", () =>
  testKit(application)(({ ask }) => void ask(operator, "Markets").expect("MarketList", { markets: [] })));
