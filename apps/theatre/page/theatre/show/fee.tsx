import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { submitted, typedInto } from "@lockstep/web/page/controls/bound.ts";
import { ActionButton } from "@lockstep/web/page/controls/buttons.tsx";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import { assets } from "@lockstep/web/page/session/reference-data.ts";
import { client, isOnline } from "@lockstep/web/page/session/session.ts";
import { writeAmount } from "../../../client/index.ts";
import type { ShowFeed } from "../../box-office/show-feed.ts";
import { act } from "../../tickets/office.ts";
import { readFee } from "../more-terms.tsx";

/** Changes the booking fee of an event. Its prices are those of its products, so the command names none. */
export function Fee({ feed }: { readonly feed: ShowFeed }): JSX.Element {
  const { showId, assetId, feeAmount = 0 } = feed.show;
  const asset = assets.value.get(assetId)!;
  const fee = useSignal(writeAmount(asset, feeAmount));
  const submit = (): Promise<void> =>
    act(async () => {
      await client
        .peek()!
        .command("ticketing.change-prices", { showId, feeAmount: readFee(fee.peek(), asset), prices: [] });
      return "The new fee applies now. Held and sold tickets keep theirs.";
    });
  return (
    <form class="form-column" aria-label="Booking fee" onSubmit={submitted(submit)}>
      <TextField label="Booking fee per ticket" unit={asset.code} inputMode="decimal" {...typedInto(fee)} />
      <ActionButton type="submit" class="quiet" disabled={!isOnline.value}>
        Save fee
      </ActionButton>
    </form>
  );
}
