import { protocol } from "@lockstep/domain/contract/protocol";
import { ticketingContract } from "@lockstep/domain/ticketing/ticketing-contract";
import { ticketingCodecs } from "@lockstep/domain/ticketing/ticketing-messages";
import { expect, test } from "vitest";
import { compareReadings } from "../../../../gateway/test/fast-commands.ts";

const ticketing = protocol(ticketingContract, ticketingCodecs);

test("every command that is read from its bytes, damaged or not, is the one that the full parser reads", () => {
  expect(compareReadings(ticketing)).toBeGreaterThan(200);
});
