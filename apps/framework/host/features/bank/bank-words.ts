// Words of banks' CSV files in English, German, French, Spanish, Italian, Dutch and the Nordic languages, after `plain`.
import type { ColumnRole } from "./column-mapping.ts";

/** Writes a name or value in lower case, without accents and outer punctuation. */
export function plain(cell: string): string {
  if (/^[\w -]*$/.test(cell)) return cell.toLowerCase().trim();
  return cell
    .normalize("NFKD")
    .replaceAll(/[\p{M}\uFEFF"*#:.]/gu, "")
    .toLowerCase()
    .trim();
}

/** Beginnings of column names. A column has the first role that fits; of several patterns, the first is the better name. */
export const COLUMN_NAMES: Readonly<Record<ColumnRole, readonly RegExp[]>> = {
  direction: [
    /^(af.?bij|bij.?af|[cdsh][rt]? ?[/_-]? ?[cdsha][rt]?$|in ?\/ ?out|\+ ?\/ ?-|sens$|richtung|direction|sign[eo]?$|segno|vorzeichen|kennzeichen)/,
    /^(credit|debit|debet|soll|haben|debe|dare|cargo)[ /_-]*(or |oder )?(credit|debit|debet|soll|haben|haber|avere|abono)|indicator$/,
  ],
  status: [/^(state|statut|etat|estado|stato)$|status$/],
  balance: [/^((running |account |ledger )?balance|running bal|saldo|solde|kontostand)/],
  iban: [
    /^(tegenrekening|rekeningnummer tegenpartij|gegenkonto|iban (zahlungsbeteiligter|gegenkonto)|(payer|sender|partner|counter ?party)('s)? (iban|account))/,
    /^(iban|kontonummer(\/iban)?)$/,
  ],
  currency: [/^((buchungs)?wahrung|waehrung|currency|ccy|devise|moneda|divisa|munt)/],
  credit: [
    /^(haben|gutschrift|eingang|einnahme|credit(?!or| card)|paid in|money in|deposit|in$|abono|haber|ingreso|entrate|avere|accredit|bij$|amount in$|betrag haben)/,
  ],
  debit: [
    /^(soll|lastschrift$|belastung|ausgang|ausgabe|debit(?!or| card)|debet|paid out|money out|withdrawal|out$|cargo|debe$|uscite|dare$|addebit|af$|amount out$|betrag soll)/,
  ],
  amount: [
    /^(betrag|umsatz\b(?![ _-]?id$)|buchungsbetrag|amount|transaction amount|montant|importe|importo|bedrag|transactiebedrag|belopp|bel[oø]b|bel[oø]p|(raha)?maara|upphæð)/,
  ],
  date: [
    /^(buchungs(tag|datum)|buchung$|booking|post(ing)? date|posted|completed date|boekdatum|bokf|date (de )?compta|data contabile|kirjauspaiva)/,
    /^(datum|date|fecha|data|dato|(transaction|txn|trans) date|transactiedatum|paivamaara|maksupaiva|dagsetning)/,
    /^(valuta|wertstellung|value date)/,
  ],
  payer: [
    /^((empfanger\/)?zahlungspflichtig|auftraggeber(?!konto|\/zahlungsempf)|payer|name zahlungsbeteiligter|naam tegenpartij|ordenante)/,
    /^(beguenstigter|begunstigter|name|naam|payee|counter ?party|partner|nom\b|nombre)/,
  ],
  purpose: [
    /^((vorgang\/)?verwendungszweck|vwz|purpose|payment reference|remittance|mededeling|communication|concepto|causale|motif)/,
    /^(reference|memo|message|omschrijving|description|descrizione|libelle|details|narrative|buchungstext|text)/,
  ],
  entryId: [
    /^((transaction|transaktions?|transactie|txn|booking|buchungs|umsatz|entry|record)[ _-]?id|id (de (la )?)?transa\w+)$/,
    /^(id|bank[ _-]?referen(ce|z)|buchungsreferenz|transaction (reference )?(number|no)|transaktions-?(nummer|nr|code)|volgnr|fitid)$/,
  ],
};

/** Whole names of columns that only add details, so that a clerk need not map them. */
export const DETAIL_NAMES: Readonly<
  Record<
    | "ownAccount"
    | "name"
    | "counterparty"
    | "payee"
    | "payeeIban"
    | "remark"
    | "endToEnd"
    | "paymentFile"
    | "type"
    | "returnReason",
    RegExp
  >
> = {
  ownAccount: /^((iban )?auftrag(s|geber)konto|iban\/bban|rekening|own (account|iban))$/,
  // Not in COLUMN_NAMES: a mapped payer or purpose is part of the fingerprints that earlier uploads have stored.
  name: /^(name|naam|merchant|handelaar|nome|nominativo|ordinante|mittente|controparte|remitente|emetteur|donneur d['’]ordre|absender|afzender|namn|navn|nafn|nimi|avsandare|a[fv]sender|betal(are|er)|(saaja ?\/ ?)?maksaja|maksaja ?\/ ?saaja)$/,
  counterparty: /^(counter ?(party|account) name|naam tegenpartij|name zahlungsbeteiligter)$/,
  payee: /^((zahlungs)?empfanger(in)?|begue?nstigter|(payee|beneficiary|recipient)( name)?)$/,
  payeeIban: /^(payee|beneficiary|recipient)('s)? (iban|account)$/,
  remark:
    /^(message for payee|transaktionsbeschreibung|description|meddelande|meddelelse|melding|besked|beskriv(ning|else)|forklaring|tekst|viesti|skyring)$/,
  endToEnd:
    /^(end[ _-]?to[ _-]?end[ _-]?(id|referen(ce|z))?|kundenreferenz( \(end-to-end\))?|transactiereferentie)$/,
  paymentFile: /^(sammlerreferenz|batch[ _-]?(id|reference))$/,
  type: /^((transaction )?type|buchungstext|umsatzart|transaktionstyp|vorgang|mutatiesoort)$/,
  returnReason: /^(return reason|reden retour|ruckgabegrund)$/,
};
/** Types of transactions, as the bank names them. */
export const RETURN_TYPE: RegExp =
  /\b(return(ed)?|reversal|recall|retoure?|storno|stornering|terugboeking|rue?ck(ue?berweisung|lastschrift|buchung|gabe))\b/;
export const BATCH_TYPE: RegExp = /\b(batch|bulk|collective|sammel|sammler|verzamel)/;

/** Names of amounts that are not the booked one. */
export const OTHER_AMOUNT: RegExp = /balance|saldo|solde|origin|ursprung|foreign|fremd|fee\b|gebuhr/;
/** Names of columns that may have numbers. */
export const NUMBER_NAME: RegExp =
  /amount|betrag|montant|import[eo]|bedrag|bel[oø][bp]|rate|kurs|koers|taux|cambio|tax|vat\b|mwst|steuer|gross|brut|charge|number|nummer|numero|\b(id|nr|no|che(ck|que))\b/;
/** Names of columns for remarks, which most rows leave empty. */
export const NOTE_NAME: RegExp =
  /^(not(es?|as?|iz(en)?|ities?|at|ering)|comm?ent|kommentar|bemerkung|anmerkung|remar[kq]|opmerking|observa|info|[ck]ategor)/;
/** Whole names of a column with the bank's fee for the row. */
export const FEE_NAME: RegExp = /^(fees?|gebuhr(en)?|frais|comision|commissione|kosten)( \(?[a-z]{3}\)?)?$/;
/** Names of amounts from which the fee is already deducted. */
export const NET_AMOUNT: RegExp = /\b(net(to)?|total)/;

export const CREDIT_MARK: RegExp =
  /^(\+|[chk]|cr|crdt|cdt|bij|in)$|^(credit|credito|kredit|haben|haber|avere|gutschrift|eingang|incoming|deposit|abono|ingreso|accredito)\b/;
export const DEBIT_MARK: RegExp =
  /^(-|[ds]|dr|db|dbit|dbt|af|out|uit|ut)$|^(debit|debito|debet|soll|debe|dare|belastung|ausgang|outgoing|withdrawal|cargo|addebito)\b/;
export const BOOKED_MARK: RegExp =
  /^((umsatz )?gebucht|book(ed)?|complete(d)?|cleared|posted|settled|executed|geboekt|verwerkt|comptabilisee?|contabilizado|contabilizzato|bokford)$/;
export const PENDING_MARK: RegExp =
  /^((umsatz )?vorgemerkt|offen|pending|pdng|processing|unbooked|uncleared|reserved|reservation|reserviert|declined|reverted|cancell?ed|failed|storniert|en attente|en cours|a venir|pendiente|in behandeling|gereserveerd|non contabilizzato|in attesa|reserver(a[dt]|e?t)|preliminar|ventende|afventer|katevaraus|not (yet )?booked|(noch )?nicht gebucht|ausstehend|authori[sz]ed|on hold)$/;

// A section has a title such as "Vorgemerkte Umsätze" or "Opérations comptabilisées".
const BOOKED_WORD =
  "gebuchte?[nr]?|booked|posted|cleared|settled|completed|processed|geboekte?|verwerkte?|comptabilisee?s?|conta(?:bilizad[oa]s?|bilizzat[aeio]|bili)|bokford[at]?|bo[gk]ført?e?|kirjat(?:tu|ut)|bokadar|bokaðar";
const PENDING_WORD =
  "vorgemerkte?[nr]?|vormerk(?:ung(?:en)?|posten|umsa?e?tze)|(?:ausstehend|offen|reserviert|ungebucht|schwebend|autorisiert|geplant|anstehend)e?[nr]?|reservierungen|in bearbeitung|pending|processing|upcoming|scheduled|un(?:booked|cleared|posted|settled)|reserved|reservations|authori[sz](?:ed|ations)|on hold|en attente|en cours|a venir|pendientes?|retenid[oa]s|retenciones|in (?:attesa|sospeso|corso)|da contabilizzare|prenotat[aeio]|in (?:behandeling|afwachting)|gereserveerde?|reserveringen|reserver(?:a[dt]e?|ede|e?te?|inger)|reserva(?:tion|sjon)er|preliminara?|(?:af)?ventende|vantande|kommande|kommende|(?:kate)?varau(?:s|kset)|odottavat|kirjaamattomat|obokaðar";
export const PENDING_TITLE: RegExp = new RegExp(
  `(?<![^ ])(?:${PENDING_WORD}|(?:not(?: yet)?|nicht|non(?: encore| ancora)?|pas encore|no|sin|niet|ej|inte|ikke|ikkje|ei) (?:${BOOKED_WORD}))(?![^ ])`,
  "gu",
);
export const BOOKED_TITLE: RegExp = new RegExp(`(?<![^ ])(?:${BOOKED_WORD})(?![^ ])`, "gu");
export const TRANSACTIONS_WORD: RegExp =
  /(umsa?e?tze|buchungen|zahlungen|transa[ck]t?(ion(s|en|er)?|ies|sjoner|ciones)|betalin[gk]e[nr]|betalningar|tapahtumat)$|^(posten|auftrage|payments|transfers|items|entries|activity|operations?|mouvements|ecritures|paiements|virements|movimientos|operaciones|pagos|movimenti|operazioni|transazioni|pagamenti|mutaties|boekingen|posteringer|poster|belopp|bel[oø][bp]|bevægelser|maksut|færslur)$/;
export const TITLE_FILLER: RegExp =
  /^(and|und|et|y|e|en|och|og|ja|noch|nog|aun|annu|endnu|enna|bereits|your|ihre|vos|recent|history|account|card|list[ae]?|de[rs]?)$/;
/** Makes a remark about the file of what would be a title. */
export const REMARK_WORD: RegExp =
  /^(not?|none|without|nicht|nein|keine?|ohne|non|pas|sans|hors|aucune?|sin|senza|nessun[ao]?|niet|nee|geen|zonder|ej|inte|inga|utan|ikke|ingen|uden|uten|nej|nei|ei|ilman|yes|total[ei]?|summe|saldo|solde|balance|kontostand)$|^(in[ck]l|ex[ck]l|escl|einschl|enthalt)/;

/** Types of transactions that usually mean money out. They only raise a doubt: the venue may collect direct debits itself. */
export const OUTGOING_HINT: RegExp =
  /^(sent|send|paid( out)?|(money|transfer|payment) (out|sent)|outflow|outbound|expense|direct debit|(sepa-|folge|basis)?lastschrift|abbuchung|auszahlung|ausgabe|gesendet|prelevement|virement emis|envoye|adeudo|enviado|incasso|uscita)$/;
/** Names of columns about the parties, which say nothing about the direction. */
export const ABOUT_PARTIES: RegExp =
  /\b(bic|swift|bank|account|address|city|country|recipient|beneficiary|sender|e-?mail)\b|konto|empfanger|auftraggeber/;

// A row with a date is a balance or a total only if its whole text says so: payers have names such as "Total Dance Studio".
export const OPENING_BALANCE: RegExp =
  /^((opening|starting|beginning|previous|old) balance|balance (brought )?forward|anfangssaldo|(alter|letzter) (saldo|kontostand)|beginsaldo|solde (initial|precedent)|ancien solde|saldo (inicial|iniziale))$/;
export const CLOSING_BALANCE: RegExp =
  /^((closing|ending|new) balance|balance carried forward|(end|schluss)saldo|neuer (saldo|kontostand)|eindsaldo|solde final|nouveau solde|saldo finale?)$/;
export const ANY_BALANCE: RegExp = /^(tagessaldo|saldo|solde|kontostand|account balance)$/;
/** Beginning of a row without a date that is no transaction. */
export const SUMMARY_ROW: RegExp =
  /^(total[es]?|sum(me)?|gesamt(summe|betrag)?|totaal|(opening |closing )?balance|(anfangs|end)?saldo|(alter |neuer )?kontostand|solde)\b/;

// A total has a label such as "Turnover", "Sum of debits (3)" or "Summe Gutschriften". These patterns match its single words.
export const TOTAL_WORD: RegExp =
  /^((sub|sous)?total[eist]?s?|totaux|(sub)?totaal|totalen|sums?|summ[ae]n?|somm[ae]|suma|som|turnovers?|movements?|mouvements?|movimientos|movimenti|cumul|gesamt(betrag)?|(gesamt|tages|monats|soll|haben)?(umsatz|umsa?e?tze)|(gesamt|zwischen|tages|umsatz|soll|haben)summen?|(debet|credit)?omzet|oms(a|æ|e)t+ning)$/;
export const COUNT_WORD: RegExp = /^(number|count|anzahl|nombre|numero|aantal|antall?)$/;
/** Says which rows a total has. */
export const SIDE_WORD: RegExp =
  /^((credit|debit|debet|kredit)(s|os?|i|eurs?)?|deposits?|withdrawals?|receipts|payments|incoming|outgoing|(in|out)flows?|soll|haben|gutschrift(en)?|(belastung|lastschrift)(en)?|(ein|aus)ga?e?nge?|einnahmen|ausgaben|abonos|cargos|ingresos|gastos|debe|haber|entrate|uscite|dare|avere|accrediti|addebiti|(bij|af)(schrijvingen|geschreven)?|insattningar|uttag)$/;
export const FILLER_WORD: RegExp =
  /^(of|the|all|for|and|in|out|paid|money|net|grand|amount|daily|day|month|period|transactions?|entries|items?|[cd]r?|de[rsl]?|du|la|los|van|alle[rn]?|und|buchungen|posten|operations?|operaciones|operazioni|general|transacties|mutaties|eur|usd|gbp|chf)$/;
