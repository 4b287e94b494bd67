import { DAY_US, HOUR_US } from "@lockstep/domain/contract/values/wall-clock";
import type { ticketing } from "../client/index.ts";
import type { Office } from "../site/office.ts";
import type { SeasonVenue } from "../testing/season.ts";

/** Numbers of the conference's quotas and products. */
export const [SATURDAY, SUNDAY, EARLY_QUOTA, SMALL, LARGE, RUST, GO, LUNCHES] = [
  1, 2, 3, 4, 5, 6, 7, 8,
] as const;
export const [EARLY, PASS, SHIRT, WORKSHOP, LUNCH, SPEAKER, TEAM] = [9, 10, 11, 12, 13, 14, 15] as const;

const sections = (...numbers: number[]): { sectionNumber: number }[] =>
  numbers.map((sectionNumber) => ({ sectionNumber }));

/**
 * Announces a conference of two days that begins in 30 days. A pass costs 200.00 with 19% tax, and includes a lunch of 20.00 with 7%.
 * Its questions are: 1 the name, 2 a required diet, 3 a date.
 */
export async function announceConference(
  office: Office,
  { assetId, payeeAccountId }: SeasonVenue,
  showId: number,
  terms: Partial<ticketing.CreateShow> = {},
): Promise<void> {
  const { startsAt = (Math.floor((Date.now() * 1_000) / DAY_US) + 30) * DAY_US + 9 * HOUR_US } = terms;
  const open = (fromHours: number, hours: number): { opensAt: number; closesAt: number } => ({
    opensAt: Number(startsAt) + fromHours * HOUR_US,
    closesAt: Number(startsAt) + (fromHours + hours) * HOUR_US,
  });
  const show = { showId, assetId, payeeAccountId, startsAt, name: `DevConf ${showId}`, taxPpm: 190_000 };
  await office.command("ticketing.create-show", {
    ...show,
    payLaterUs: 14 * DAY_US,
    accountSeatsMax: 100,
    ...terms,
  });
  for (const quota of [
    { name: "Saturday", capacity: 100, ...open(0, 9) },
    { name: "Sunday", capacity: 100, ...open(24, 8) },
    { name: "Early birds", capacity: 2 },
    { name: "S", capacity: 1 },
    { name: "XL <tall>", capacity: 20 },
    { name: "Rust", capacity: 5, ...open(2, 2) },
    { name: "Go", capacity: 5, ...open(26, 2) },
    { name: "Lunches", capacity: 200 },
  ]) {
    await office.command("ticketing.set-quota", { showId, ...quota });
  }
  const days = sections(SATURDAY, SUNDAY);
  const needs = [{ productNumber: EARLY }, { productNumber: PASS }];
  const questions = [
    { kind: "name", label: "Attendee" },
    { kind: "choice", label: "Diet", isRequired: true, choices: "Anything\nVegan" },
    { kind: "date", label: "Arrival" },
  ] as const;
  for (const product of [
    { name: "Early bird", price: 100_00, quotas: [...days, ...sections(EARLY_QUOTA)], questions },
    { name: "Pass", price: 200_00, quotas: days, questions, description: "Both days, <all> talks." },
    { name: "T-shirt", price: 15_00, options: sections(SMALL, LARGE), needs, countMax: 1 },
    {
      name: "Workshop",
      price: 50_00,
      options: sections(RUST, GO),
      needs,
      countMax: 2,
      questions: [{ kind: "text", label: "Experience" }],
    },
    { name: "Lunch", price: 20_00, taxPpm: 70_000, quotas: sections(LUNCHES), needs, isRequired: true },
    { name: "Speaker", price: 0, quotas: days, allocation: 1 },
    { name: "Team ticket", price: 150_00, quotas: days, countMin: 3, countMax: 5 },
  ] as const) {
    await office.command("ticketing.set-product", { showId, ...product });
  }
}

/** Announces a museum's day with adults (9) for 12.00 and children (10) for 6.00, in slots of an hour with two places each. */
export async function announceMuseum(
  office: Office,
  { assetId, payeeAccountId }: SeasonVenue,
  showId: number,
  startsAt: number,
  slotCount: number = 4,
): Promise<void> {
  await office.command("ticketing.create-show", {
    showId,
    assetId,
    payeeAccountId,
    startsAt,
    name: "Museum",
  });
  const slots = Array.from({ length: slotCount }, (_, nth) => nth + 1);
  for (const slot of slots) {
    const times = { opensAt: startsAt + (slot - 1) * HOUR_US, closesAt: startsAt + slot * HOUR_US };
    await office.command("ticketing.set-quota", { showId, name: `Slot ${slot}`, capacity: 2, ...times });
  }
  for (const [name, price] of [
    ["Adult", 12_00],
    ["Child", 6_00],
  ] as const) {
    await office.command("ticketing.set-product", { showId, name, price, options: sections(...slots) });
  }
}
