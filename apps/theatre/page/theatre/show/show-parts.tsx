import type { ComponentChildren, JSX } from "preact";
import type { ShowFeed } from "../../box-office/show-feed.ts";
import { ProductionForm } from "../site/site-forms.tsx";
import { Codes } from "./codes.tsx";
import { Dates } from "./dates.tsx";
import { Fee } from "./fee.tsx";
import { Letter } from "./letter.tsx";
import { Limits } from "./limits.tsx";
import { Prices } from "./prices.tsx";
import { Sale } from "./sale.tsx";
import { SeatUses } from "./seat-uses.tsx";
import { Settlement } from "./settlement.tsx";
import { Tax } from "./tax.tsx";
import { WaitingRoom } from "./waiting-room.tsx";
import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { showingFailure } from "@lockstep/web/page/session/failed-loads.ts";
import { client, isOnline } from "@lockstep/web/page/session/session.ts";
import { earnerOf, mayRun } from "../payees.ts";
import { BandNames } from "./band-names.tsx";
import { later } from "@lockstep/web/page/controls/later.tsx";

const Quotas = later(import("../products/quotas.tsx").then((part) => part.Quotas));
const Products = later(import("../products/products.tsx").then((part) => part.Products));
const Attendees = later(import("../products/attendees.tsx").then((part) => part.Attendees));

/** Lists everything that an organiser changes for one show. */
export function ShowParts({ feed }: { readonly feed: ShowFeed }): JSX.Element {
  if (feed.show.phase === "cancelled") return <p>This {feed.noun} is cancelled.</p>;
  if (!mayRun(feed.show)) {
    return <p>{`This ${feed.noun} is not yours. Announce your own under “New ${feed.noun}”.`}</p>;
  }
  return (
    <>
      <Earner feed={feed} />
      <Fold title="Date and sale">
        <Sale feed={feed} />
      </Fold>
      <Fold title="Text and poster">
        <ProductionForm feed={feed} />
      </Fold>
      <Fold title="More dates">
        <Dates feed={feed} />
      </Fold>
      {feed.hasHall && (
        <>
          <Fold title="Prices">
            <Prices feed={feed} />
          </Fold>
          <Fold title="Band names">
            <BandNames feed={feed} />
          </Fold>
        </>
      )}
      <Fold title="Quotas">
        <Quotas feed={feed} />
      </Fold>
      <Fold title="Products">
        <Products feed={feed} />
      </Fold>
      {!feed.hasHall && (
        <Fold title="Booking fee">
          <Fee feed={feed} />
        </Fold>
      )}
      <Fold title="Limits">
        <Limits feed={feed} />
      </Fold>
      <Fold title="Tax">
        <Tax feed={feed} />
      </Fold>
      <Fold title="Codes">
        <Codes feed={feed} />
      </Fold>
      {feed.hasHall && (
        <Fold title="Reserved seats">
          <SeatUses feed={feed} />
        </Fold>
      )}
      <Fold title="Waiting room">
        <WaitingRoom feed={feed} />
      </Fold>
      <Fold title="Attendees">
        <Attendees feed={feed} />
      </Fold>
      <Fold title="Email all guests">
        <Letter feed={feed} />
      </Fold>
      <Fold title="Settlement">
        <Settlement feed={feed} />
      </Fold>
    </>
  );
}

function Earner({ feed: { show } }: { readonly feed: ShowFeed }): JSX.Element {
  const earner = useSignal<string | undefined>(undefined);
  useEffect(() => {
    if (!isOnline.value) return;
    void showingFailure("the show’s payee", earnerOf(client.peek()!, show)).then(
      (name) => (earner.value = name),
    );
  }, [isOnline.value]);
  return <p class="dim">Earnings go to {earner.value ?? "…"}.</p>;
}

interface FoldProps {
  readonly title: string;
  readonly children: ComponentChildren;
}

/** Part of a panel that is made when the user opens it. */
function Fold({ title, children }: FoldProps): JSX.Element {
  const isOpen = useSignal(false);
  return (
    <details class="fold" onToggle={({ currentTarget }) => (isOpen.value = currentTarget.open)}>
      <summary>{title}</summary>
      {isOpen.value && <div class="form-column">{children}</div>}
    </details>
  );
}
