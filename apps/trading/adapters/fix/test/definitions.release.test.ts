import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { createGateway } from "@lockstep/gateway/gateway";
import { externalData, missingData } from "@lockstep/test-kit/external-data";
import { expect, test } from "vitest";
import { OPERATOR, startExchangeInMemory } from "../../../test/exchange-in-memory.ts";
import { Acceptor } from "../acceptor.ts";
import { playDefinition } from "./quickfix/definition-player.ts";

/**
 * The gateway against the session tests of QuickFIX for acceptors. CI downloads them, and names their folder in
 * QUICKFIX_TESTDATA.
 */
const otherFolder = process.env["QUICKFIX_TESTDATA"];
const folder = otherFolder ?? externalData("conformance/quickfix/fix44");

/** Definitions that this gateway answers otherwise. */
const OTHER_RULES: Readonly<Record<string, string>> = {
  "19a_PossResendMessageThatHAsAlreadyBeenSent.def": "The gateway answers with the state of the order.",
  "1b_DuplicateIdentity.def":
    "The last Logon has the session: the client may have lost the first connection.",
  "21_RepeatingGroupSpecifierWithValueOfZero.def": "The gateway takes no SecurityDefinition.",
  "2m_BodyLengthValueNotCorrect.def": "The gateway finds the message behind one whose length is too large.",
  "8_OnlyAdminMessages.def": "It uses a number twice, without PossDupFlag.",
  "AlreadyLoggedOn.def": "The last Logon has the session.",
  "ReverseRoute.def": "The gateway does not route messages to third parties.",
  "ReverseRouteWithEmptyRoutingTags.def": "The gateway does not route messages to third parties.",
};

const files = (existsSync(folder) ? readdirSync(folder) : []).filter((name) => name.endsWith(".def"));

// Stands in for the tests below when their data is absent.
test.for(files.length === 0 ? [folder] : [])("QuickFIX's definitions", (_folder, { skip }) => {
  expect(otherFolder, `there is nothing in ${folder}`).toBe(undefined); // A folder that was named must exist.
  skip(missingData(folder));
});

const played = files.filter((name) => !(name in OTHER_RULES));
/** The client's SenderCompID is TW up to QuickFIX 1.15, and TW44 after it. */
const developmentKeys = ["TW", "TW44"].map((key) => ({ key, ...OPERATOR }));

test.each(played)("QuickFIX's definition %s", async (name) => {
  const { gateway, options } = await startExchangeInMemory(3);
  const own = await createGateway({ ...options, developmentKeys });
  const url = await own.listen({ host: "127.0.0.1", port: 0 });
  const logger = { info: () => {}, warn: () => {} };
  const address = { host: "127.0.0.1", port: 0 };
  const acceptor = await Acceptor.open({ ...address, urls: [url], compId: "ISLD", logger });
  try {
    expect(await playDefinition(readFileSync(join(folder, name), "latin1"), acceptor.port)).toBe(undefined);
  } finally {
    await acceptor.close();
    await own.close();
    await gateway.close();
  }
});
