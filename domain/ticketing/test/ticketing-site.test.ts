import { describe, expect, test } from "vitest";
import { Role } from "../../contract/context.ts";
import { loadState, recordCopy, recordState } from "../../contract/test/state-record.ts";
import { pictureBytesMax, picturePartBytesMax, siteBytesMax } from "../ticketing-limits.ts";
import { SiteTopic } from "../ticketing-messages.ts";
import { Ticketing } from "../ticketing-service.ts";
import { type BoxOfficeHost, type Caller, type Message, operator } from "./ticketing-host.ts";
import { buy, given, hall, holdSeats, reply, showTerms } from "./ticketing-office.ts";

const { Name, Colour, Terms, Logo, Description, Poster } = SiteTopic;
/** Owns the account that Hamlet pays. */
const organiser: Caller = { principalId: 1, roles: Role.Organiser };

const office = (terms: object = {}): BoxOfficeHost => given(terms, hall, 4);
const setText = (host: BoxOfficeHost, fields: object, caller = operator): string =>
  reply(host.send("SetSiteText", { language: "", ...fields }, caller));
const itemsOf = (host: BoxOfficeHost): Message[] => host.send("SiteItems")[0].items as Message[];

function jpeg(length: number): Uint8Array {
  const bytes = new Uint8Array(length).fill(7);
  bytes.set([0xff, 0xd8, 0xff]);
  return bytes;
}

/** Sends a poster in parts, and returns the last reply. */
function upload(
  host: BoxOfficeHost,
  production: string,
  bytes: Uint8Array,
  endBytes = bytes.length,
): Message {
  const picture = { topic: Poster, production, totalBytes: bytes.length };
  for (let offsetBytes = 0; ; offsetBytes += picturePartBytesMax) {
    const part = bytes.subarray(offsetBytes, offsetBytes + picturePartBytesMax);
    const [answer] = host.send("UploadSitePicture", { ...picture, offsetBytes, part });
    if (offsetBytes + picturePartBytesMax >= endBytes || answer.message !== "SiteChanged") return answer;
  }
}

describe("the content of the site", () => {
  test("has one text for each topic and language, until it is reset", () => {
    const host = office();
    for (const [language, text] of [
      ["", "Old"],
      ["de", "Alt"],
      ["", "New"],
    ]) {
      setText(host, { topic: Terms, language, text });
    }
    const texts = (): unknown[] =>
      itemsOf(host).map(({ revision }) => host.send("SiteItem", { revision, partIndex: 0 })[0].text);
    expect(texts()).toEqual(["Alt", "New"]);
    host.send("ResetSiteItem", { topic: Terms, language: "de" });
    expect(texts()).toEqual(["New"]);
    expect(host.send("SiteRevisions")[0].contentRevision).toBe(4);
  });

  test.each([
    [{ topic: Colour, text: "red; background: url(x)" }, "BadSiteText"],
    [{ topic: Name, text: " " }, "BadSiteText"],
    [{ topic: Name, text: "Two\nlines" }, "BadSiteText"],
    [{ topic: Name, language: "de", text: "Theater" }, "SiteTopicMismatch"],
    [{ topic: Terms, language: "German", text: "AGB" }, "SiteTopicMismatch"],
    [{ topic: Logo, text: "logo" }, "SiteTopicMismatch"],
    [{ topic: Description, text: "Of no production" }, "SiteTopicMismatch"],
  ])("rejects %j with %s", (fields, rejection) => {
    expect(setText(office(), fields)).toBe(rejection);
  });

  test("lets an organiser describe only a production whose shows are all its own", () => {
    const host = office();
    const hamlet = { topic: Description, production: "Hamlet", text: "A tragedy" };
    expect(setText(host, hamlet, organiser)).toBe("SiteChanged");
    expect(setText(host, { topic: Name, text: "Mine" }, organiser)).toBe("Forbidden");
    expect(setText(host, { ...hamlet, production: "Tosca" }, organiser)).toBe("Forbidden");
    host.send("CreateShow", { ...showTerms, showId: 8, payeeAccountId: 2 });
    expect(setText(host, hamlet, organiser)).toBe("Forbidden");
  });

  test("keeps a picture until the last part of the next one has come", () => {
    const host = office();
    upload(host, "Hamlet", jpeg(100));
    expect(upload(host, "Hamlet", jpeg(90_000), 80_000)).toMatchObject({ isComplete: false });
    expect(itemsOf(host)).toMatchObject([{ partCount: 1 }]);
    const last = { topic: Poster, production: "Hamlet", totalBytes: 90_000, part: new Uint8Array(10_000) };
    expect(host.send("UploadSitePicture", { ...last, offsetBytes: 40_000 })).toEqual([
      { message: "PartOutOfOrder", value: 80_000 },
    ]);
    host.send("UploadSitePicture", { ...last, offsetBytes: 80_000 });
    expect(itemsOf(host)).toMatchObject([{ partCount: 3 }]);
  });

  test("is whole in a snapshot and in a copy, with an unfinished upload", () => {
    const host = office();
    setText(host, { topic: Terms, language: "de", text: "Kein Einlass nach Beginn." });
    upload(host, "Hamlet", jpeg(50_000));
    upload(host, "Tosca", jpeg(90_000), 40_000);
    const { ticketing, ledger } = host;
    const state = recordState(ticketing);
    expect(loadState(new Ticketing(ledger), state).office.site).toEqual(ticketing.office.site);
    expect(recordCopy(ticketing, new Ticketing(ledger))).toEqual(state);
  });

  test("rejects a file that is no picture, or is too large, at its first part", () => {
    expect(upload(office(), "Hamlet", new Uint8Array(50_000)).message).toBe("NotAPicture");
    expect(upload(office(), "Hamlet", jpeg(pictureBytesMax + 1)).message).toBe("LimitReached");
  });

  test("makes room by dropping the oldest poster of a production without shows", () => {
    const host = office();
    const { site } = host.ticketing.office;
    for (const production of ["Hamlet", "Past", "Recent"]) upload(host, production, jpeg(100));
    site.store({
      revision: ++site.lastRevision,
      topic: Logo,
      language: "",
      production: "",
      text: "",
      parts: [],
      totalBytes: siteBytesMax - site.usedBytes - 4_096,
    });
    expect(upload(host, "Tosca", jpeg(100)).message).toBe("SiteChanged");
    expect(itemsOf(host).map(({ production }) => production)).toEqual(["Hamlet", "Recent", "", "Tosca"]);
    expect(upload(host, "Carmen", jpeg(30_000)).message).toBe("LimitReached");
    expect(itemsOf(host)).toHaveLength(4);
  });
});

test("the checksum of the season follows names, dates and time zones, and not the sales", () => {
  const host = office();
  const checksum = (): unknown => host.send("SiteRevisions")[0].seasonChecksum;
  const seen = [checksum()];
  buy(host, holdSeats(host, [0, 1])[0].holdId);
  expect(checksum()).toBe(seen[0]);
  for (const [command, fields] of [
    ["ChangeShow", { showId: 7, name: "Lear" }],
    ["ChangeShow", { showId: 7, startsAt: 86_400_000_000 }],
    ["SetTimeZone", { chartId: 1, timeZone: "Asia/Tokyo" }],
    ["CreateShow", { ...showTerms, showId: 8 }],
  ] as const) {
    host.send(command, fields);
    seen.push(checksum());
  }
  host.advanceTo(50 * 86_400_000_000); // Lear leaves memory.
  expect(new Set([...seen, checksum()]).size).toBe(6);
});

test.each([
  { prices: [3_000, 0], lowestPrice: 3_150, isFree: false },
  { prices: [3_000, 1_200], lowestPrice: 1_350, isFree: false },
  { prices: [0, 0], lowestPrice: 0, isFree: true },
])("full and reduced prices of $prices begin at $lowestPrice with the fee", ({ prices, ...expected }) => {
  const listed = [1, 2].flatMap((category) =>
    prices.map((price, at) => ({ category, price, priceType: at + 1, priceName: at === 0 ? "" : "carer" })),
  );
  const [{ shows }] = office({ prices: listed, feeAmount: 150 }).send("Availability", {
    shows: [{ showId: 7 }, { showId: 99 }],
  });
  expect(shows).toMatchObject([expected]);
});

test("after a correction of the tax, the receipts of a show add up to its report at the new rate alone", () => {
  const host = office({ taxPpm: 190_000, feeAmount: 150 });
  const all = buy(host, holdSeats(host, [0, 1, 2])[0].holdId);
  all.push(...host.send("ReturnTickets", { tickets: [{ ticketId: 3 }], keptAmount: 250 }));
  const corrected = host.send("CorrectTax", { showId: 7, taxPpm: 70_000 }, organiser);
  expect(corrected[0]).toMatchObject({ message: "TaxCorrected", ticketCount: 3 });
  const sum = (field: string, rate: number): number =>
    [...all, ...corrected]
      .filter(({ message, taxPpm }) => message === "ReceiptIssued" && taxPpm === rate)
      .reduce(
        (total, receipt) => total + (receipt.isRefund === true ? -1 : 1) * (receipt[field] as number),
        0,
      );
  expect([sum("amount", 190_000), sum("taxAmount", 190_000)]).toEqual([0, 0]);
  expect([sum("amount", 70_000), sum("taxAmount", 70_000)]).toEqual([2_250, 146]);
  expect(host.send("ShowReport", { showId: 7 })[0]).toMatchObject({ paidAmount: 2_250, taxAmount: 146 });
  expect(reply(host.send("CorrectTax", { showId: 7, taxPpm: 0 }, { ...organiser, principalId: 2 }))).toBe(
    "Forbidden",
  );
});
