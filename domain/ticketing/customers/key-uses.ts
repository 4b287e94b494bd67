import type { Context } from "../../contract/context.ts";
import type { History } from "../../contract/projection.ts";
import { lookupNumberOf } from "../../contract/values/personal.ts";
import type { ReceiptRows } from "../books/receipts.ts";
import type { DocumentRows } from "../documents/document-rows.ts";
import type { OrderRows } from "../orders/order-rows.ts";
import { type Decoder, encoders, type Message } from "../ticketing-history-messages.ts";
import { keyUsesMax } from "./erasure-part.ts";

type Use = Omit<Message<"KeyUseList">["uses"][number], "keyNumber"> & { readonly token: string };

/** Tells what destroying a key would take with it. Earlier versions shared keys, and only the history has their archived orders. */
export class KeyUses {
  constructor(
    private readonly history: History,
    private readonly orders: OrderRows,
    private readonly books: ReceiptRows,
    private readonly documents: DocumentRows,
  ) {}

  onKeyUses(query: Decoder<"KeyUses">, context: Context): void {
    const { orders, keys } = query.toObject();
    const keyNumbers = new Set(keys.map(({ keyNumber }) => keyNumber));
    const uses = new Map<string, Message<"KeyUseList">["uses"][number]>();
    const add = ({ token, ...use }: Use): void => {
      const keyNumber = lookupNumberOf(token);
      if (keyNumber === undefined || this.history.reveal(token) === "") return;
      uses.set(`${keyNumber} ${use.orderId} ${use.invoiceNumber}`, { keyNumber, ...use });
    };
    for (const { orderId } of orders) for (const use of this.ofOrder(orderId)) add(use);
    for (const use of keyNumbers.size === 0 ? [] : this.around(keyNumbers)) {
      if (keyNumbers.has(lookupNumberOf(use.token) ?? 0)) add(use);
      if (uses.size > keyUsesMax) break;
    }
    const isLast = uses.size <= keyUsesMax;
    new encoders.KeyUseList().reply(context).set({ isLast, uses: [...uses.values()].slice(0, keyUsesMax) });
  }

  private *ofOrder(orderId: number): Generator<Use> {
    const { name = "", mail = "" } = this.orders.buyers.get([orderId]) ?? {};
    for (const token of [name, mail]) yield { token, orderId, recipient: "" };
    for (const invoice of this.documents.invoicesOf(orderId)) yield this.ofInvoice(invoice);
  }

  /** Lists uses among which are all of these keys. */
  private *around(keyNumbers: ReadonlySet<number>): Generator<Use> {
    for (const { orderId, name, mail } of this.orders.buyerIndex.around(keyNumbers)) {
      for (const token of [name, mail]) yield { token, orderId, recipient: "" };
    }
    const issued = new Set<string>();
    for (const invoice of this.documents.invoices()) {
      issued.add(`${invoice.accountId} ${invoice.invoiceNumber}`);
      yield this.ofInvoice(invoice);
    }
    // Of an invoice that was archived before version 6, the books have only the lines.
    for (const { key, value } of this.books.invoices.range(ALL)) {
      const { invoiceNumber, recipient } = value;
      const accountId = key[0] as number;
      if (!issued.has(`${accountId} ${invoiceNumber}`)) {
        yield this.ofInvoice({ accountId, invoiceNumber, recipient });
      }
    }
  }

  private ofInvoice(invoice: {
    readonly accountId: number;
    readonly invoiceNumber: number;
    readonly recipient: string;
    readonly orderId?: number | undefined;
  }): Use {
    const { accountId, invoiceNumber, orderId } = invoice;
    const { recipient } = this.books.recipients.get([accountId, invoiceNumber]) ?? invoice;
    const [token] = recipient.trim().split("\n", 1);
    return { token, orderId, invoiceNumber, recipient: token };
  }
}

const ALL = { from: [0], to: [Number.MAX_SAFE_INTEGER] };
