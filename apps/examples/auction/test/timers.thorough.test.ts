import { test } from "vitest";
import { application } from "../application.ts";
import { Role } from "../auction-contract.ts";
import { testKit } from "lockstep/testing";

const scenario = testKit(application);
const seller = { principalId: 1, roles: Role.Operator };
const alice = { principalId: 11, roles: Role.Bidder };

test("timers fire at their deadlines, one after the other, also under a leader that has just begun to lead", () =>
  scenario(
    ({ given, after, disconnect }) => {
      const terms = { startingPrice: 100, increment: 10, softCloseSeconds: 6 };
      const first = given(seller, "OpenLot", { ...terms, durationSeconds: 10, title: "a clock" });
      const second = given(seller, "OpenLot", { ...terms, durationSeconds: 12, title: "a lamp" });
      given(alice, "PlaceBid", { lotId: second.lotId, amount: 100 });
      disconnect(alice);
      after("13s").expectEvents(
        ["HammerFell", { lotId: first.lotId, winnerId: 0 }],
        ["HammerFell", { lotId: second.lotId, winnerId: 11 }],
      );
    },
    { variants: ["twice", "leader-crashes"] },
  ));
