import { testKit } from "lockstep/testing";
import { test } from "vitest";
import { application } from "../counter.ts";

const scenario = testKit(application);
const ada = { name: "Ada", principalId: 1, roles: 0 };

test("amounts are added up", () =>
  scenario(({ given, when, ask }) => {
    given(ada, "Add", { amount: 3 });
    when(ada, "Add", { amount: 4 })
      .expect("AddReply", { total: 7 })
      .expectEvents(["TotalChanged", { amount: 4, total: 7 }]);
    when(ada, "Add", { amount: 0 }).expectRejection("NothingToAdd");
    ask(ada, "Total").expect("TotalReply", { total: 7 });
  }));

test("commands of the past are answered as they were", () =>
  scenario.past(new URL("past.jsonl", import.meta.url)));
