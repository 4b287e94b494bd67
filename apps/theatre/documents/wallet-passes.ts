import { PKPass } from "passkit-generator";
import type { PassSigner } from "./pass-signer.ts";
import type { Letterhead, PrintedTicket } from "./ticket-document.ts";

/** Makes a file with a pass for each ticket. A phone adds all of them at once. */
export function walletPasses(
  signer: PassSigner,
  venue: Letterhead,
  tickets: readonly PrintedTicket[],
): Buffer {
  return PKPass.pack(...tickets.map((ticket) => passOf(signer, venue, ticket))).getAsBuffer();
}

function passOf(
  { certificates, icon, passTypeIdentifier, teamIdentifier }: PassSigner,
  venue: Letterhead,
  { show, when, hall, place, facts, code, ticketId, startsAt }: PrintedTicket,
): PKPass {
  const pass = new PKPass({ "icon.png": icon }, certificates, {
    passTypeIdentifier,
    teamIdentifier,
    serialNumber: ticketId,
    organizationName: venue.name,
    description: `${show}, ${place}`,
    logoText: venue.name,
    backgroundColor: colourOf(venue.colour),
    foregroundColor: "rgb(255, 255, 255)",
    labelColor: "rgb(255, 255, 255)",
  });
  pass.type = "eventTicket";
  pass.primaryFields.push({ key: "show", value: show });
  pass.secondaryFields.push({ key: "place", value: place }, { key: "hall", value: hall });
  pass.auxiliaryFields.push({ key: "when", value: when });
  pass.backFields.push(...facts.map(([label, value], nth) => ({ key: `fact${nth}`, label, value })));
  if (venue.terms !== undefined) pass.backFields.push({ key: "terms", value: venue.terms });
  pass.setBarcodes({ message: code, format: "PKBarcodeFormatQR", altText: ticketId });
  // The phone shows the pass on its locked screen at this time.
  if (startsAt !== undefined) pass.setRelevantDate(new Date(startsAt / 1_000));
  return pass;
}

/** Converts `#8a1c3b` to the notation of passes. */
function colourOf(colour: string): string {
  const parts = [1, 3, 5].map((at) => Number.parseInt(colour.slice(at, at + 2), 16));
  return `rgb(${parts.join(", ")})`;
}
