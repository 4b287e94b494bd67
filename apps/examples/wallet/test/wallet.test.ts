import { Role } from "lockstep/contract";
import { testKit } from "lockstep/testing";
import { test } from "vitest";
import { application } from "../wallet.ts";

const scenario = testKit(application);
const bank = { name: "the bank", principalId: 9, roles: Role.Operator };
const ada = { name: "Ada", principalId: 1, roles: 0 };
const bob = { name: "Bob", principalId: 2, roles: 0 };
const payment = { accountId: 1, toAccountId: 2, amountCents: 30_00 };

test("held money is paid once, or is free again after ten minutes", () =>
  scenario(({ given, when, ask, after }) => {
    given(ada, "OpenAccount", { name: "Ada" });
    given(bob, "OpenAccount", { name: "Bob" });
    given(bank, "Deposit", { accountId: 1, amountCents: 100_00 });
    given(ada, "Hold", payment);
    ask(ada, "Account", { accountId: 1 }).expect("AccountReply", { freeCents: 70_00, heldCents: 30_00 });
    when(bob, "Pay", { holdId: 1 }).expectRejection("NotOwner");
    when(ada, "Pay", { holdId: 1 }).expectEvents(["Paid", payment]);
    when(ada, "Pay", { holdId: 1 }).expectRejection("UnknownHold", 1);
    ask(bob, "Account", { accountId: 2 }).expect("AccountReply", { freeCents: 30_00 });

    given(ada, "Hold", payment);
    after("10m");
    ask(ada, "Account", { accountId: 1 }).expect("AccountReply", { freeCents: 70_00, heldCents: 0 });
  }));

test("an account spends only its own money", () =>
  scenario(({ given, when, ask }) => {
    given(ada, "OpenAccount", { name: "Ada" });
    given(bob, "OpenAccount", { name: "Bob" });
    given(bank, "Deposit", { accountId: 1, amountCents: 10_00 });
    when(ada, "Hold", payment).expectRejection("InsufficientFunds", 10_00);
    when(bob, "Hold", payment).expectRejection("NotOwner");
    ask(bob, "Account", { accountId: 1 }).expectRejection("NotOwner");
  }));

test("any request leaves the service running", () =>
  scenario(({ sendAnything }) => sendAnything(500), { variants: "none" }));

test("commands of the past are answered as they were", () =>
  scenario.past(new URL("past.jsonl", import.meta.url)));
