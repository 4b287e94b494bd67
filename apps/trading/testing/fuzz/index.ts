import { LobsterAgreement, readLobsterBook, readLobsterMessages } from "../../cli/lobster/lobster.ts";
import { exchangeLimits } from "@lockstep/domain/exchange/exchange-limits";
import { exchangeService } from "@lockstep/domain/exchange/exchange-messages";
import { Exchange } from "@lockstep/domain/exchange/exchange-service";
import { ACCEPTED, type Fuzzing, type Target } from "@lockstep/test-kit/fuzz/target";

export const fuzzing: Fuzzing = {
  targets: { lobster: lobsterLines },
  smallService: (ledger) =>
    exchangeService(new Exchange(ledger, { ...exchangeLimits, ordersMax: 2 ** 12 - 1 })),
  channel: "exchange.book",
};

/** Lines of recorded order flow: messages, then, after an empty line, the best prices. */
function lobsterLines(): Target {
  const messages = [
    "34200.004241176,1,16113575,18,5853300,1",
    "34200.004260640,1,16113584,18,5853200,-1",
    "34200.025551909,4,16113575,4,5853300,1",
    "34200.025579546,2,16113584,8,5853200,-1",
    "34200.201743,3,16113584,10,5853200,-1",
    "34200.3,5,0,100,5853300,1",
    "34200.4,7,0,0,-1,-1",
  ];
  const tops = ["34200.004241176,5859400,200,5853300,18", "34200.025551909,5859400,200,5853300,14"];
  return {
    name: "lobster",
    corpus: [...messages, [...messages, "", ...tops].join("\n"), `${messages[0]}\n\n${tops[0]}`].map((text) =>
      Buffer.from(text),
    ),
    words: [
      ",",
      "\n",
      "\r",
      "-",
      "+",
      "1e5",
      "0x10",
      "NaN",
      "Infinity",
      " ",
      "9007199254740992",
      "1.5",
      "\u0000",
      "4,",
      "2,",
    ],
    decode: (input) => {
      const [lines = "", tops_ = ""] = Buffer.from(input).toString().split("\n\n");
      const steps = readLobsterMessages(lines);
      const agreement = new LobsterAgreement(tops_ === "" ? [] : readLobsterBook(tops_, steps));
      for (const { seconds } of steps) {
        agreement.after({ seconds, bid: 58_533, bidLots: 18, offer: 58_594, offerLots: 200 });
      }
      for (const { command } of steps) if (command !== undefined) checkCommand(command);
      return ACCEPTED;
    },
  };
}

/** Checks that a command for the exchange has only whole numbers within its limits. */
function checkCommand(command: object): void {
  for (const [name, value] of Object.entries(command)) {
    if (typeof value !== "number" || (Number.isSafeInteger(value) && value >= 0)) continue;
    throw new Error(`${name} is ${value} in ${JSON.stringify(command)}`);
  }
}
