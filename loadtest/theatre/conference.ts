import type { ClusterClient } from "@lockstep/cluster/client/cluster-client";
import { TicketingClient } from "@lockstep/domain/ticketing/ticketing-messages";
import { done, PortChannel } from "../bench/port-channel.ts";
import { HOLD_US, openAccounts, PARTY_MAX, PAYEE_ACCOUNT, PRICE, SHOW_ID } from "./arena.ts";

export const [EARLY_BIRD, PASS] = [9, 10];

export interface ConferenceSize {
  readonly earlyBirds: number;
  readonly passes: number;
  readonly customers: number;
}

/** Puts early birds and passes on sale. Each takes a place on both days, which have room for exactly all of them. */
export async function openConference(
  client: ClusterClient,
  { earlyBirds, passes, customers }: ConferenceSize,
): Promise<void> {
  await openAccounts(client, customers);
  const office = new TicketingClient(new PortChannel(client));
  const showId = SHOW_ID;
  const sale = { onSaleAt: 0, holdDurationUs: HOLD_US, extensionUs: 0, accountSeatsMax: PARTY_MAX };
  done(
    await office.createShow({
      ...sale,
      showId,
      chartId: 0,
      assetId: 1,
      payeeAccountId: PAYEE_ACCOUNT,
      prices: [],
      name: "Conference",
    }),
  );
  const quotas = { Saturday: earlyBirds + passes, Sunday: earlyBirds + passes, "Early birds": earlyBirds };
  for (const [name, capacity] of Object.entries(quotas)) {
    done(await office.setQuota({ showId, name, capacity }));
  }

  const flags = { isStaffOnly: false, isRequired: false, isWithdrawn: false };
  const terms = { ...flags, showId, price: PRICE, options: [], needs: [], questions: [], description: "" };
  const days = [{ sectionNumber: 1 }, { sectionNumber: 2 }];
  done(await office.setProduct({ ...terms, name: "Early bird", quotas: [...days, { sectionNumber: 3 }] }));
  done(await office.setProduct({ ...terms, name: "Pass", quotas: days }));
}
