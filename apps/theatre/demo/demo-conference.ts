import { HOUR_US } from "@lockstep/domain/contract/values/wall-clock";
import {
  type Message,
  QuestionKind,
  type TicketingClient,
} from "@lockstep/domain/ticketing/ticketing-messages";
import { accepted } from "@lockstep/host/cluster-channel";

/** Below the highest id of the demo's shows, so that it changes no id that a new show gets. */
const showId = 99;

const NO_TERMS = {
  isStaffOnly: false,
  isRequired: false,
  isWithdrawn: false,
  quotas: [],
  options: [],
  needs: [],
  questions: [],
  description: "",
};
const questions = [
  { kind: QuestionKind.Name, isRequired: false, label: "Name", choices: "" },
  { kind: QuestionKind.Text, isRequired: false, label: "Company", choices: "" },
  { kind: QuestionKind.Choice, isRequired: false, label: "Lunch", choices: "Anything\nVegetarian\nVegan" },
];

/** Announces a conference of two days, with early birds, workshops and shirts. */
export async function announceConference(
  ticketing: TicketingClient,
  terms: Pick<Message<"CreateShow">, "assetId" | "payeeAccountId"> & { readonly startsAt: number },
): Promise<void> {
  const sale = { onSaleAt: 0, holdDurationUs: 600_000_000, extensionUs: 0, accountSeatsMax: 20 };
  const show = { ...terms, ...sale, showId, chartId: 0, prices: [], name: "Stagecraft Conference" };
  // A log that begins with an earlier version has no events without a hall.
  if ((await ticketing.createShow(show)).template === "Rejected") return;

  const quota = async (
    name: string,
    capacity: number,
    ...hours: number[]
  ): Promise<{ sectionNumber: number }> => {
    const [opensAt, closesAt] = hours.map((hour) => terms.startsAt + hour * HOUR_US);
    return accepted(await ticketing.setQuota({ showId, name, capacity, opensAt, closesAt }));
  };
  const product = async (
    name: string,
    price: number,
    own: Partial<Message<"SetProduct">>,
  ): Promise<{ productNumber: number }> =>
    accepted(await ticketing.setProduct({ ...NO_TERMS, showId, name, price, ...own }));

  const days = [await quota("First day", 300, -1, 9), await quota("Second day", 300, 23, 33)];
  const early = await product("Early bird", 149_00, {
    quotas: [...days, await quota("Early birds", 20)],
    questions,
    description: "Both days, for the first twenty.",
  });
  const pass = await product("Conference pass", 199_00, {
    quotas: days,
    questions,
    description: "Both days.",
    afterProductNumber: early.productNumber,
  });
  const dayTicket = await product("Day ticket", 119_00, { options: days, questions });
  const workshops = [await quota("Lighting", 12, 4.5, 8), await quota("Stage combat", 12, 4.5, 8)];
  await product("Workshop", 40_00, { options: workshops, needs: [early, pass], countMax: 1 });
  const sizes = [await quota("S", 30), await quota("M", 60), await quota("L", 60)];
  await product("T-shirt", 20_00, { options: sizes, needs: [early, pass, dayTicket] });
}
