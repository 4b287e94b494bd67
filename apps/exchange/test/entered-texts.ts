// Every text that a command of the shipped application takes is either personal, or listed here with the reason why it is not.
import type { Fields } from "@lockstep/domain/contract/contract";
import { application } from "../application.ts";

/** `Command.field`, by the reason why an erasure leaves it. The manual names those that can be about a customer. */
export const NOT_PERSONAL: Readonly<Record<string, string>> = {
  "the venue's own settings and announcements": `
    CreateAsset.code CreateMarket.symbol CreateChart.name AddSection.name AddSeats.rowName AddSeats.seats.label BuildChart.name
    BuildChart.plan SetTimeZone.timeZone CreateShow.name CreateShow.prices.priceName ChangeShow.name ChangePrices.prices.priceName
    RepeatShow.name StoreSeries.name NamePriceBands.bands.name WriteToGuests.subject WriteToGuests.text SetSiteText.language
    SetSiteText.production SetSiteText.text UploadSitePicture.production ResetSiteItem.language ResetSiteItem.production
    StoreBankLayout.layoutId StoreBankLayout.mapping DefineLevel.name DefineLevel.instructions CreateVoucher.code ApplyVoucher.code
    LimitVoucher.code WithdrawVoucher.code CreateShow.prices.name ChangePrices.prices.name SetQuota.name SetProduct.name
    SetProduct.description SetProduct.questions.label SetProduct.questions.choices`,
  "the venue's own bank account and address": `
    SetBankAccount.iban SetBankAccount.holder SetBankAccount.street SetBankAccount.postcode SetBankAccount.town SetBankAccount.country
    CreateRefundFile.iban CreateRefundFile.holder CreateRefundFile.street CreateRefundFile.postcode CreateRefundFile.town
    CreateRefundFile.country SetFundingMethod.iban SetFundingMethod.holder StorePostalAddress.street StorePostalAddress.postcode
    StorePostalAddress.town StorePostalAddress.country`,
  "a choice among the venue's names": `
    HoldSeats.seatNames ExchangeHold.seatNames AssignSeats.seatNames ExchangeTickets.seatNames HoldSeries.seatNames
    ChooseLanguage.language ReleaseFunds.extension SetBlock.extension SetBlock.reason NoteSignIn.method AssignEntry.differenceId
    AcceptDifference.differenceId UseVoucher.code`,
  "a day": `
    RecordTransfer.bookedOn RecordBankEntry.day RecordBankBalance.day RecordBankBalance.closesFrom BookStatementEntry.day
    RecordJournalEntry.day RecordJournalBalance.day RecordJournalBalance.closesFrom ReportBalance.day AcceptDifference.day`,
  "a provider's reference or address, which the books need": `
    CreditDeposit.reference ReverseDeposit.reference ChargeAccount.reference ReportDeposit.reference ReportDeposit.address
    ReportPayment.reference ReportReversal.reference ReportReversal.reversalId ExchangeTickets.cardToken BuyOffer.cardToken
    RequestPayment.cardToken`,
  "made by a gateway": `
    CreateApiKey.keyId RevokeApiKey.keyId LimitApiKey.keyId BeginBrowserSession.sessionId EndBrowserSession.sessionId
    RecordBankEntry.traits RecordJournalEntry.traits ReportMail.reason OpenFixSession.name RecordFixReports.name`,
  "an API key's limits, which must hold without the keyring": "LimitApiKey.accounts LimitApiKey.addresses",
  "a client's tags of an order, which the hot path copies": `
    PlaceOrder.clientOrderName PlaceOrder.clientOrderNote PlaceOrder.customFields ReplaceOrder.clientOrderName
    ReplaceOrder.clientOrderNote ReplaceOrder.customFields PlaceBracket.clientOrderName PlaceBracket.clientOrderNote
    PlaceBracket.takeProfitClientOrderName PlaceBracket.stopClientOrderName PlaceBracket.customFields PlaceQuote.customFields
    PlaceTwap.customFields PlaceLadder.customFields`,
};

/** Lists the texts of all commands as `Command.field`. */
export function enteredTexts(isPersonal: boolean): string[] {
  const within = (path: string, fields: Fields): string[] =>
    Object.entries(fields).flatMap(([name, field]) => {
      if (field.kind === "group") return within(`${path}.${name}`, field.fields);
      const isText = field.kind === "utf8" || field.kind === "ascii";
      return isText && "personal" in field === isPersonal ? `${path}.${name}` : [];
    });
  return application.protocols
    .flatMap(({ contract }) => Object.entries(contract.commands))
    .flatMap(([name, { fields }]) => within(name, fields))
    .toSorted();
}
