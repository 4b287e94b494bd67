import { signal } from "@preact/signals";
import type { JSX } from "preact";
import { SmallButton } from "@lockstep/web/page/controls/buttons.tsx";
import { later } from "@lockstep/web/page/controls/later.tsx";
import { openOrders } from "../../own-account.ts";
import { OpenOrderRows } from "./open-orders.tsx";
import { confirmChange, orderComplaint } from "../ticket/order-commands.ts";
import type { OtherList } from "./other-lists.tsx";

const tab = signal<"open" | OtherList>("open");
const OrdersGuard = later(import("./orders-guard.tsx").then((module) => module.OrdersGuard));
const others = import("./other-lists.tsx");
const ListControls = later(others.then((lists) => lists.ListControls));
const ListRows = later(others.then((lists) => lists.ListRows));

/** Panel with the account's orders in all markets. */
export function OrdersPanel(): JSX.Element {
  const tabs = [
    ["open", `Open orders ${openOrders.value.length}`],
    ["algo", "Algo orders"],
    ["positions", "Positions"],
    ["history", "History"],
    ["fills", "Fills"],
    ["rejected", "Rejected"],
    ["statement", "Statement"],
    ["withdrawals", "Withdrawals"],
  ] as const;
  const shown = tab.value;
  return (
    <section class="panel orders" aria-label="Your orders">
      <div class="panel-head">
        <div role="tablist" aria-label="Your orders" onKeyDown={moveTab}>
          {tabs.map(([each, text]) => (
            <button
              key={each}
              type="button"
              role="tab"
              id={`orders-${each}`}
              aria-selected={tab.value === each}
              aria-controls="orders-list"
              tabIndex={tab.value === each ? 0 : -1}
              class="link-button"
              onClick={() => (tab.value = each)}
            >
              {text}
            </button>
          ))}
        </div>
        {shown === "open" && openOrders.value.length > 0 && <OrdersGuard />}
        {shown !== "open" && <ListControls list={shown} />}
      </div>
      <div
        id="orders-list"
        role="tabpanel"
        aria-labelledby={`orders-${tab.value}`}
        class={`scroll ${tab.value}-rows`}
        tabIndex={0}
      >
        {orderComplaint.value !== undefined && (
          <p role="alert" class="empty complaint" ref={bringIntoSight}>
            {orderComplaint.value}{" "}
            {confirmChange.value !== undefined && (
              <>
                <SmallButton onClick={confirmChange.value}>Amend anyway</SmallButton>{" "}
                <SmallButton onClick={() => (orderComplaint.value = confirmChange.value = undefined)}>
                  Dismiss
                </SmallButton>
              </>
            )}
          </p>
        )}
        {shown === "open" && <OpenOrderRows orders={openOrders.value} />}
        {shown !== "open" && <ListRows list={shown} />}
      </div>
    </section>
  );
}

/** Scrolls to a complaint: on a small screen, the chart in which an order was moved is far from here. */
function bringIntoSight(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: "nearest" });
}

function moveTab(event: KeyboardEvent): void {
  const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
  if (step === undefined) return;
  const buttons = [...(event.currentTarget as HTMLElement).querySelectorAll("button")];
  const next =
    buttons[
      (buttons.indexOf(document.activeElement as HTMLButtonElement) + step + buttons.length) % buttons.length
    ];
  next?.focus();
  next?.click();
}
