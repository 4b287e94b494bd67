// The UI kit, the typed connection, and the controls that both screens add to them.
import { type accounts, type HttpClient, writeAmount } from "@lockstep/gateway/client";
import { allBalances } from "@lockstep/gateway/client/units/all-rows";
import { http } from "@lockstep/web/page/session/http.ts";
import { assets } from "@lockstep/web/page/session/reference-data.ts";
import { Button, Choice, parseAmount, refreshQueries, TextField, typedClient } from "@lockstep/web/ui/index";
import { useAnswer } from "@lockstep/web/ui/typed-client";
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { CustomerRoutes, Replied } from "../api.ts";
import type { customersExtension } from "../service/extension.ts";

export * from "@lockstep/web/ui/index";
export { useAnswer };

export type Customer = Replied<"customers.customer">;
export type Method = Replied<"customers.funding-methods">["methods"][number];

type Client = ReturnType<typeof typedClient<[typeof customersExtension]>>;
const client: Client = typedClient<[typeof customersExtension]>();
export const command: Client["command"] = client.command;
export const query: Client["query"] = client.query;
export const useQuery: Client["useQuery"] = client.useQuery;

/** Keeps all balances of an account current, however many pages they fill. */
export const useBalances = (accountId: number): accounts.BalanceList["balances"] | undefined =>
  useAnswer(`${accountId}`, () => allBalances((page) => query("accounts.balances", { accountId, ...page })))
    .data;

type Routes = HttpClient<CustomerRoutes>;
const routes = (): Routes => http.peek() as unknown as Routes;
export const post: Routes["command"] = (...request) =>
  routes()
    .command(...request)
    .finally(refreshQueries);
export const get: Routes["query"] = (...request) => routes().query(...request);

export const codeOf = (assetId: number): string => assets.value.get(assetId)?.code ?? "";

/** Writes an amount as `optionalAmount` reads it. */
export const typedAmount = (amount: number | undefined, assetId: number): string =>
  amount === undefined ? "" : writeAmount(assets.value.get(assetId)!, amount);

export const optionalAmount = (text: string, assetId: number): number | undefined =>
  text.trim() === "" ? undefined : parseAmount(text, assetId);

export interface Text {
  readonly value: string;
  readonly onInput: (value: string) => void;
}

/** State of a `TextField`. */
export function useText(initial: string = ""): Text {
  const [value, onInput] = useState(initial);
  return { value, onInput };
}

export function AmountField({
  assetId,
  ...props
}: Text & { readonly label: string; readonly assetId: number; readonly placeholder?: string }): JSX.Element {
  return <TextField inputMode="decimal" unit={codeOf(assetId)} {...props} />;
}

/** @returns the chosen row, at first the first one, and the control that changes it */
export function useAssetChoice<Row extends { readonly assetId: number }>(
  rows: readonly Row[] = [],
): [Row | undefined, JSX.Element | undefined] {
  const [chosenId, choose] = useState(0);
  const chosen = rows.find(({ assetId }) => assetId === chosenId) ?? rows.at(0);
  const options = rows.map(({ assetId }) => [assetId, codeOf(assetId)] as const);
  return [
    chosen,
    chosen && <Choice label="Asset" options={options} value={chosen.assetId} onChange={choose} />,
  ];
}

/** @returns the cursor of the page, and a function that draws the buttons, given the cursor of the next page */
export function usePages<Cursor>(): [Cursor | undefined, (next: Cursor | undefined) => JSX.Element | false] {
  const [cursors, setCursors] = useState<readonly Cursor[]>([]);
  const buttons = (next: Cursor | undefined): JSX.Element | false =>
    (cursors.length > 0 || next !== undefined) && (
      <p>
        <Button disabled={cursors.length === 0} onClick={() => setCursors(cursors.slice(0, -1))}>
          Previous
        </Button>{" "}
        <Button disabled={next === undefined} onClick={() => setCursors([...cursors, next!])}>
          Next
        </Button>
      </p>
    );
  return [cursors.at(-1), buttons];
}

/** Index of the last row of a full page. */
export const LAST_ROW = 49;

export function Failure({ error }: { readonly error: Error | undefined }): JSX.Element | null {
  if (error === undefined) return null;
  const isInactive = (error as { readonly code?: string }).code === "UNKNOWN_SCHEMA";
  return (
    <p class="warning">
      {isInactive ? "An operator must first run: lockstep upgrade activate customers 2" : error.message}
    </p>
  );
}
