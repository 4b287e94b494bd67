import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { place } from "@lockstep/web/page/shell/shell.tsx";
import { followShows } from "../box-office/show-feed.ts";
import { followOrder, opened } from "./open-order.ts";
import { OrderList } from "./order-list.tsx";
import { OrderPage } from "./order-page.tsx";
import "../box-office/box-office.css";
import "../tickets/tickets.css";
import "./orders.css";

/** Screen of the orders: the search, and the order that the address names. A phone shows one of the two. */
export function OrdersScreen(): JSX.Element {
  useEffect(followShows, []);
  useEffect(followOrder, []);
  const order = opened.value;
  return (
    <main class="tickets-screen orders-screen" data-open={place.value !== ""}>
      <h1 class="spoken">Ticket orders</h1>
      <OrderList />
      <section class="panel scroll order" aria-label="Order" tabIndex={0}>
        <a class="to-list" href="#orders">
          ← All orders
        </a>
        {place.value === "" && (
          <p class="empty">Choose an order to see its tickets, payments and timeline.</p>
        )}
        {typeof order === "string" && <p class="complaint">{order}</p>}
        {typeof order === "object" && <OrderPage order={order} />}
      </section>
    </main>
  );
}
