import { generalAdmissionPlacesMax } from "@lockstep/domain/ticketing/ticketing-limits";
import type { Asset } from "../../../client/index.ts";
import { chosenHallTime } from "../../hall-time.ts";
import { daysBetween, type Opening, slotsBetween } from "./opening-times.ts";
import type { ProductTerms } from "./product-draft.ts";
import type { QuotaTerms } from "./quota-draft.ts";
import { typedBetween, typedPrice } from "./typed-terms.ts";

export type TemplateName = "conference" | "festival" | "timedEntry" | "empty";

/** Quotas and products of a new event without a hall, in the order in which they are stored, which gives their numbers. */
export interface EventPlan {
  readonly startsAt: number;
  readonly quotas: readonly QuotaTerms[];
  readonly products: readonly ProductTerms[];
}

export interface TemplateField {
  /** Also the key of its typed text. */
  readonly label: string;
  /** An extra is the price of a product that is left out if the field stays empty. */
  readonly kind: "time" | "count" | "price" | "extra";
  /** The extra without which the field is not asked for. */
  readonly partOf?: TemplateField;
}

export interface Template {
  readonly title: string;
  readonly summary: string;
  readonly fields: readonly TemplateField[];
  readonly plan: (form: FilledForm) => EventPlan;
}

/** Products are numbered after the eight price types. */
const FIRST_PRODUCT = 9;
const SHIRT_SIZES = ["S", "M", "L", "XL"];

const BEGINS: TemplateField = { label: "Begins", kind: "time" };
const OPENS: TemplateField = { label: "Doors open, first day", kind: "time" };
const CLOSES: TemplateField = { label: "Doors close, last day", kind: "time" };
const DAY_PLACES: TemplateField = { label: "Places per day", kind: "count" };
const PASS: TemplateField = { label: "Pass price", kind: "price" };
const EARLY: TemplateField = { label: "Early bird price", kind: "extra" };
const EARLY_PLACES: TemplateField = { label: "Number of early birds", kind: "count", partOf: EARLY };
const DAY_TICKET: TemplateField = { label: "Day ticket price", kind: "extra" };
const WORKSHOP: TemplateField = { label: "Workshop price", kind: "extra" };
const WORKSHOP_PLACES: TemplateField = { label: "Places in the workshop", kind: "count", partOf: WORKSHOP };
const SHIRT: TemplateField = { label: "T-shirt price", kind: "extra" };
const SHIRT_STOCK: TemplateField = { label: "T-shirts of each size", kind: "count", partOf: SHIRT };
const CAMPING: TemplateField = { label: "Camping price", kind: "extra" };
const PITCHES: TemplateField = { label: "Camping places", kind: "count", partOf: CAMPING };
const FIRST_SLOT: TemplateField = { label: "First slot begins", kind: "time" };
const LAST_SLOT: TemplateField = { label: "Last slot ends", kind: "time" };
const SLOT_MINUTES: TemplateField = { label: "Minutes per slot", kind: "count" };
const SLOT_PLACES: TemplateField = { label: "Places per slot", kind: "count" };
const ADMISSION: TemplateField = { label: "Admission price", kind: "price" };
const REDUCED: TemplateField = { label: "Reduced price", kind: "extra" };

const OF_DAYS = [OPENS, CLOSES, DAY_PLACES, PASS, EARLY, EARLY_PLACES, DAY_TICKET];

export const TEMPLATES: Readonly<Record<TemplateName, Template>> = {
  conference: {
    title: "Conference",
    summary: "A pass admits on all days, and asks for the attendee’s name and company.",
    fields: [...OF_DAYS, WORKSHOP, WORKSHOP_PLACES, SHIRT, SHIRT_STOCK],
    plan: conference,
  },
  festival: {
    title: "Festival",
    summary: "A pass admits on all days. A day may end after midnight.",
    fields: [...OF_DAYS, CAMPING, PITCHES],
    plan: festival,
  },
  timedEntry: {
    title: "Timed entry",
    summary: "Visitors choose a time slot. Set up one day, then add the others under “More dates”.",
    fields: [FIRST_SLOT, LAST_SLOT, SLOT_MINUTES, SLOT_PLACES, ADMISSION, REDUCED],
    plan: timedEntry,
  },
  empty: {
    title: "Empty",
    summary: "Add the quotas and products yourself.",
    fields: [BEGINS],
    plan: (form) => ({ startsAt: form.time(BEGINS), quotas: [], products: [] }),
  },
};

/** What the organiser has typed into a template. Each reader throws an Error with a sentence that names the field. */
export class FilledForm {
  readonly timeZone: string;
  readonly #texts: Readonly<Record<string, string>>;
  readonly #asset: Asset;

  /** @param texts by the labels of their fields */
  constructor(texts: Readonly<Record<string, string>>, asset: Asset, timeZone: string) {
    this.#texts = texts;
    this.#asset = asset;
    this.timeZone = timeZone;
  }

  has({ label }: TemplateField): boolean {
    return (this.#texts[label] ?? "").trim() !== "";
  }

  time({ label }: TemplateField): number {
    const timeUs = chosenHallTime(this.#texts[label] ?? "", this.timeZone);
    if (timeUs === undefined) throw new RangeError(`“${label}” needs a date and time.`);
    return timeUs;
  }

  period(from: TemplateField, to: TemplateField): [opensAt: number, closesAt: number] {
    const [opensAt, closesAt] = [this.time(from), this.time(to)];
    if (closesAt <= opensAt) throw new RangeError(`“${to.label}” must be after “${from.label}”.`);
    return [opensAt, closesAt];
  }

  count({ label }: TemplateField, most: number = generalAdmissionPlacesMax): number {
    return typedBetween(`“${label}”`, this.#texts[label] ?? "", 1, most);
  }

  price({ label }: TemplateField): number {
    return typedPrice(`“${label}”`, this.#texts[label] ?? "", this.#asset);
  }
}

/** Gives quotas and products the numbers that the ticket office will give them. */
class PlanBuilder {
  readonly quotas: QuotaTerms[] = [];
  readonly products: ProductTerms[] = [];

  quota(terms: QuotaTerms): { sectionNumber: number } {
    return { sectionNumber: this.quotas.push(terms) };
  }

  product(terms: Omit<ProductTerms, "description">): { productNumber: number } {
    return { productNumber: FIRST_PRODUCT - 1 + this.products.push({ ...terms, description: "" }) };
  }

  build(): EventPlan {
    return { startsAt: this.quotas[0]!.opensAt as number, quotas: this.quotas, products: this.products };
  }
}

function conference(form: FilledForm): EventPlan {
  const plan = new PlanBuilder();
  const days = daysBetween(...form.period(OPENS, CLOSES), form.timeZone);
  // Neither is required, because a company buys first and names its people later.
  const { passes, tickets } = addTickets(plan, form, days, [
    { kind: "name", label: "Name", choices: "" },
    { kind: "text", label: "Company", choices: "" },
  ]);
  if (form.has(WORKSHOP)) {
    const quotas = [plan.quota({ ...days[0]!, name: "Workshop", capacity: form.count(WORKSHOP_PLACES) })];
    // A day ticket may be for another day.
    plan.product({ name: "Workshop", price: form.price(WORKSHOP), quotas, needs: passes, countMax: 1 });
  }
  if (form.has(SHIRT)) {
    const capacity = form.count(SHIRT_STOCK, generalAdmissionPlacesMax / SHIRT_SIZES.length);
    // One quota over all sizes gives the door one desk for them.
    const quotas = [plan.quota({ name: "T-shirts", capacity: capacity * SHIRT_SIZES.length })];
    const options = SHIRT_SIZES.map((name) => plan.quota({ name, capacity }));
    plan.product({ name: "T-shirt", price: form.price(SHIRT), quotas, options, needs: tickets, countMax: 1 });
  }
  return plan.build();
}

function festival(form: FilledForm): EventPlan {
  const plan = new PlanBuilder();
  const { passes } = addTickets(plan, form, daysBetween(...form.period(OPENS, CLOSES), form.timeZone), []);
  if (form.has(CAMPING)) {
    const quotas = [plan.quota({ name: "Camping", capacity: form.count(PITCHES) })];
    plan.product({ name: "Camping", price: form.price(CAMPING), quotas, needs: passes, countMax: 1 });
  }
  return plan.build();
}

function timedEntry(form: FilledForm): EventPlan {
  const plan = new PlanBuilder();
  const slots = slotsBetween(...form.period(FIRST_SLOT, LAST_SLOT), form.count(SLOT_MINUTES), form.timeZone);
  const capacity = form.count(SLOT_PLACES);
  const options = slots.map((slot) => plan.quota({ ...slot, capacity }));
  plan.product({ name: "Admission", price: form.price(ADMISSION), options });
  if (form.has(REDUCED)) plan.product({ name: "Reduced admission", price: form.price(REDUCED), options });
  return plan.build();
}

/** Adds the days, and the products that admit to them. @returns those for all days, and all */
function addTickets(
  plan: PlanBuilder,
  form: FilledForm,
  openings: readonly Opening[],
  questions: NonNullable<ProductTerms["questions"]>,
): Record<"passes" | "tickets", { productNumber: number }[]> {
  const capacity = form.count(DAY_PLACES);
  const days = openings.map((day) => plan.quota({ ...day, capacity }));
  const passes: { productNumber: number }[] = [];
  if (form.has(EARLY)) {
    const quotas = [...days, plan.quota({ name: "Early birds", capacity: form.count(EARLY_PLACES) })];
    passes.push(plan.product({ name: "Early bird", price: form.price(EARLY), quotas, questions }));
  }
  const after = passes[0] && { afterProductNumber: passes[0].productNumber };
  passes.push(plan.product({ name: "Pass", price: form.price(PASS), quotas: days, questions, ...after }));
  const dayTickets = form.has(DAY_TICKET)
    ? [plan.product({ name: "Day ticket", price: form.price(DAY_TICKET), options: days, questions })]
    : [];
  return { passes, tickets: [...passes, ...dayTickets] };
}
