import { testKit } from "lockstep/testing";
import { test } from "vitest";
import { application, Role } from "../auction-house.ts";

const scenario = testKit(application);
const seller = { name: "the seller", principalId: 1, roles: Role.Operator };
const bob = { name: "Bob", principalId: 2, roles: Role.Bidder };
const eve = { name: "Eve", principalId: 3, roles: Role.Bidder };
const clock = {
  title: "a clock",
  startingPrice: 100,
  increment: 10,
  softCloseSeconds: 60,
  durationSeconds: 600,
};

test("the highest bid wins when the hammer falls", () =>
  scenario(({ given, when, ask, after }) => {
    given(seller, "OpenLot", clock);
    when(bob, "PlaceBid", { lotId: 1, amount: 99 }).expectRejection("BidTooLow", 100);
    given(bob, "PlaceBid", { lotId: 1, amount: 100 });
    when(eve, "PlaceBid", { lotId: 1, amount: 109 }).expectRejection("BidTooLow", 110);
    given(eve, "PlaceBid", { lotId: 1, amount: 150 });
    ask(bob, "Lot", { lotId: 1 }).expect("LotReply", {
      title: "a clock",
      highestBid: 150,
      bidderId: 3,
    });
    after("10m").expectEvents(["HammerFell", { lotId: 1, amount: 150, winnerId: 3 }]);
    when(bob, "PlaceBid", { lotId: 1, amount: 500 }).expectRejection("BiddingIsOver", 150);
  }));

test("a late bid delays the hammer", () =>
  scenario(({ given, when, after }) => {
    given(seller, "OpenLot", clock);
    after("595s");
    given(bob, "PlaceBid", { lotId: 1, amount: 100 });
    after("59s").expectNo();
    after("1s").expect("HammerFell", { winnerId: 2 });
    when(eve, "PlaceBid", { lotId: 1, amount: 200 }).expectRejection("BiddingIsOver", 100);
  }));

test("any request leaves the service running", () =>
  scenario(({ sendAnything }) => sendAnything(500), { variants: "none" }));

test("commands of the past are answered as they were", () =>
  scenario.past(new URL("past.jsonl", import.meta.url)));
