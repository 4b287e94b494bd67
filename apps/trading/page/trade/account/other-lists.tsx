import type { JSX } from "preact";
import { closedOrders, fills } from "../../own-account.ts";
import { type Download, DownloadButton } from "./download.tsx";
import { ClosedOrderRows, FillRows } from "./past-orders.tsx";
import { Positions } from "./positions.tsx";
import { RejectedOrders } from "./rejected-orders.tsx";
import { shownAssetId, Statement, StatementAsset } from "./statement.tsx";
import { Withdrawals } from "./withdrawals.tsx";
import { AlgoOrders } from "./algo-orders.tsx";

/** Lists of the account beside its open orders. The page loads them after the rest. */
export type OtherList = "algo" | "positions" | "history" | "fills" | "rejected" | "statement" | "withdrawals";

export function ListRows({ list }: { readonly list: OtherList }): JSX.Element {
  switch (list) {
    case "algo":
      return <AlgoOrders />;
    case "positions":
      return <Positions />;
    case "history":
      return <ClosedOrderRows orders={closedOrders.value} />;
    case "fills":
      return <FillRows fills={fills.value} />;
    case "rejected":
      return <RejectedOrders />;
    case "statement":
      return <Statement />;
    case "withdrawals":
      return <Withdrawals />;
  }
}

/** Controls in the head of the panel. */
export function ListControls({ list }: { readonly list: OtherList }): JSX.Element {
  const download = downloadOf(list);
  return (
    <>
      {list === "statement" && <StatementAsset />}
      {download !== undefined && <DownloadButton list={download} />}
    </>
  );
}

function downloadOf(list: OtherList): Download | undefined {
  if (list === "fills") return { name: "fills", path: "exchange.fills" };
  if (list === "history") return { name: "orders", path: "exchange.closed-orders" };
  if (list !== "statement") return undefined;
  return { name: "statement", path: "accounts.statement", assetId: shownAssetId() };
}
