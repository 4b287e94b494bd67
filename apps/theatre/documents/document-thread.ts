import type { PassSigner } from "./pass-signer.ts";
import { type Letterhead, type PrintedTicket, ticketDocument } from "./ticket-document.ts";
import { billDocument } from "./bill-document.ts";
import type { Bill } from "../books/bill-page.ts";

/* Functions for `app.workers`. A document takes tens of milliseconds, in which a leader would send no heartbeats. */

interface Tickets {
  readonly venue: Letterhead;
  readonly tickets: readonly PrintedTicket[];
}

export function renderPdf({ venue, tickets }: Tickets): Promise<Uint8Array> {
  return ticketDocument(venue, tickets);
}

export function renderBills({
  venue,
  bills,
}: {
  readonly venue: Letterhead;
  readonly bills: readonly Bill[];
}): Promise<Uint8Array> {
  return billDocument(venue, bills);
}

export async function renderPasses(input: Tickets & { readonly signer: PassSigner }): Promise<Uint8Array> {
  const { walletPasses } = await import("./wallet-passes.ts");
  const { signer, venue, tickets } = input;
  // The copy into this thread has turned the buffers into plain arrays.
  const { signerCert, signerKey, wwdr } = signer.certificates;
  const certificates = {
    signerCert: Buffer.from(signerCert),
    signerKey: Buffer.from(signerKey),
    wwdr: Buffer.from(wwdr),
  };
  return walletPasses({ ...signer, certificates, icon: Buffer.from(signer.icon) }, venue, tickets);
}
