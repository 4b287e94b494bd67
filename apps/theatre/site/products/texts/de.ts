import type { en } from "./en.ts";

export const de: typeof en = {
  tickets: "Karten",
  productCount: "Anzahl „{product}“",
  option: "Auswahl",
  timeSlot: "Zeit wählen",
  pleaseChoose: "Bitte wählen",
  noAddOn: "Nein, danke",
  addOns: "Extras",
  addOnsForEach:
    "Sie gelten für jede dieser Karten. Im Warenkorb können Sie sie für jede Karte einzeln ändern.",
  includes: "Inklusive {products}",
  atLeast: "Mindestens {count} je Bestellung.",
  atMost: "Höchstens {count} je Bestellung.",
  atLeastEach: "Mindestens {count} je Karte.",
  atMostEach: "Höchstens {count} je Karte.",
  onSaleUntil: "Erhältlich bis {time}.",
  onSaleAfter: "Erhältlich nach „{product}“",
  onSaleLater: "Später erhältlich",
  saleEnded: "Nicht mehr erhältlich",
  someNeedCode: "Für manche Karten brauchen Sie einen Code. Wenn Sie einen haben, geben Sie ihn unten ein.",
  noProducts: "Bitte wählen Sie mindestens eine Karte.",
  productNotOnSale: "Das ist zurzeit nicht erhältlich.",
  productNeedsCode: "Dafür brauchen Sie einen Code.",
  productSoldOut:
    "Es sind nicht mehr genug Plätze frei. Bitte nehmen Sie weniger, oder wählen Sie etwas anderes.",
  optionNeeded: "Bitte treffen Sie eine Auswahl.",
  addOnAlone: "Dieses Extra passt nicht zu dieser Karte.",
  addOnMissing: "Zu jeder dieser Karten gehört dieses Extra. Bitte wählen Sie es aus.",
  tooFewOfProduct: "Bitte nehmen Sie mehr davon.",
  tooManyOfProduct: "Bitte nehmen Sie weniger davon.",
  addOnParted:
    "Extras bleiben bei ihrer Karte: Sie lassen sich nur zusammen weitergeben und nicht weiterverkaufen.",
  answerMissing: "Bitte beantworten Sie die Pflichtfragen für jede Karte.",
  answerNeeded: "Bitte beantworten Sie „{question}“.",
  answerTooLong: "Ihre Antwort auf „{question}“ ist zu lang. Bitte kürzen Sie sie.",
  answerNoDate: "„{question}“ verlangt ein Datum in der Form Jahr-Monat-Tag: 2027-03-14.",
  answerNoChoice: "Bitte wählen Sie für „{question}“ eine der vorgegebenen Antworten.",
  optional: "freiwillig",
  answerLater:
    "Die freiwilligen Fragen können Sie später beantworten, oder Sie schicken jedem Teilnehmer einen Link.",
  updateCart: "Warenkorb aktualisieren",
  addAnother: "Noch einmal: {product}",
  attendees: "Angaben zu den Teilnehmern",
  attendeeLink: "Link für den Teilnehmer",
  attendeeLinks:
    "Antworten Sie für jede Karte selbst, oder schicken Sie ihren Link dem Teilnehmer. Ein Link zeigt diese Karte mit ihrem Code und sonst nichts von Ihrer Bestellung.",
  attendeeLinkEnded: "Dieser Link gilt nicht mehr. Bitte fragen Sie die Person, die Ihre Karte gebucht hat.",
  yourTicket: "Ihre Karte",
  saveAnswers: "Speichern",
  answersSaved: "Ihre Angaben wurden gespeichert.",
  answersClosed: "Diese Karte wurde am Einlass benutzt, daher lassen sich ihre Angaben nicht mehr ändern.",
  mailAttendees:
    "Über den Link unten können Sie die Angaben zu jedem Teilnehmer eintragen oder ihm einen eigenen Link schicken.",
  openingTimes: "Einlass",
  waitFor: "Worauf warten Sie?",
  hallSeats: "Sitzplätze",
  changeOption: "Ändern",
  exchangeProducts: "Wählen Sie, was Sie im Tausch gegen {places} möchten.",
  nothingToExchange: "Hier gibt es nichts, wogegen sich diese Karten tauschen lassen.",
  exchangeOneKind: "Bitte tauschen Sie Sitzplätze, andere Karten und Extras getrennt um.",
  minimumKept:
    "Diese Karten gibt es nur ab einer Mindestanzahl. Bitte behalten Sie mindestens so viele, oder geben Sie alle zurück oder tauschen Sie alle um.",
  addOnsGoAlong:
    "Extras gehen mit ihrer Karte. Um nur ein Extra zurückzugeben, wählen Sie es ohne seine Karte aus.",
  paymentWay: "Zahlungsart",
  wayBoxOffice: "An der Kasse",
  wayInvoice: "Überweisung, mit Rechnung",
  transferTerms:
    "Die Rechnung erhalten Sie sofort, die Karten nach dem Zahlungseingang. Bitte zahlen Sie bis {time}.",
  company: "Firma oder Organisation",
  billingAddress: "Rechnungsadresse und USt-IdNr.",
  orderOnInvoice: "Buchen und {amount} überweisen",
  addressNeeded: "Bitte geben Sie die Rechnungsadresse Ihrer Firma an.",
  addressTooLong: "Firma und Adresse sind zu lang für unsere Rechnungen. Bitte kürzen Sie sie.",
  noTransfer:
    "Dieser Warenkorb lässt sich nicht per Überweisung bezahlen. Bitte prüfen Sie ihn, und zahlen Sie anders.",
  invoiced:
    "Vielen Dank! Wir schicken Ihnen die Rechnung per E-Mail. Ihre Karten folgen nach dem Zahlungseingang.",

  aboutEvent: "Zur Veranstaltung",
  cancelledLongEvent: "Diese Veranstaltung entfällt. Alle Karten werden erstattet.",
  cancelledTicketEvent:
    "Diese Veranstaltung wurde abgesagt. Karten werden über die ursprüngliche Zahlungsart erstattet, an der Kasse bezahlte an der Kasse.",
  codeUsedEvent: "Ihr Code wurde angenommen.",
  badCodeEvent: "Dieser Code gilt nicht für diese Veranstaltung oder wurde bereits eingelöst.",
  queueTextEvent:
    "Die Nachfrage nach dieser Veranstaltung ist groß. Reihen Sie sich in die Warteschlange ein: Ihr Platz bleibt erhalten, auch wenn Sie die Seite schließen.",
  toCartEvent: "Ihre Karten für diese Veranstaltung liegen im Warenkorb",
  toReservationEvent: "Sie haben eine Reservierung für diese Veranstaltung",
  accountFullEvent: "Sie haben die Höchstzahl an Karten für diese Veranstaltung erreicht.",
  accountLimitEvent:
    "Sie können für diese Veranstaltung noch {count} Karte buchen. | Sie können für diese Veranstaltung noch bis zu {count} Karten buchen.",
  overLimitEvent:
    "Das wären mehr Karten, als ein Gast für diese Veranstaltung haben darf. Bitte nehmen Sie weniger.",
  wrongCountEvent: "Diese Anzahl ist nicht möglich. Bitte geben Sie eine kleinere ganze Zahl ein.",
  refusedEvent: "Das ist bei dieser Veranstaltung leider nicht möglich.",
  showBegunEvent: "Das ist für diese Veranstaltung online nicht mehr möglich. Bitte fragen Sie an der Kasse.",
  seatsUnavailableEvent: "Das ist für diese Karten nicht verfügbar. Bitte wählen Sie etwas anderes.",
  returnsUntilEvent:
    "Sie können Karten bis {count} Stunde vor der Veranstaltung zurückgeben. | Sie können Karten bis {count} Stunden vor der Veranstaltung zurückgeben.",
  returnsUntilStartEvent: "Sie können Karten bis zum Beginn der Veranstaltung zurückgeben.",
  returnsClosedEvent:
    "Für diese Veranstaltung ist keine Rückgabe mehr möglich. Sie können die Karten noch weitergeben.",
  pickedSeatsEvent: "{count} Karte | {count} Karten",
  waitTextEvent: "Wenn Karten frei werden, reservieren wir sie für Sie und schreiben Ihnen.",
  exchangeTextEvent:
    "Wählen Sie einen anderen Tag, eine andere Zeit oder eine andere Karte. Ein Preisunterschied wird berechnet oder erstattet.",
  exchangeOldEvent: "Bisher: {places}",
  exchangeNewEvent: "Neu: {places}",
  exchangeOtherEvent: "Etwas anderes wählen",
  exchangeKeptEvent: "Sie behalten Ihre bisherigen Karten, bis die Zahlung abgeschlossen ist.",
  payByTransferEvent:
    "Bitte überweisen Sie {amount} mit dem Verwendungszweck {reference}. Ihre Karten sind bis {time} reserviert.",
  payAtTheatreEvent:
    "Bitte zahlen Sie {amount} bis {time} an der Kasse. So lange reservieren wir Ihre Karten.",
  invoiceHeldEvent: "Ihre Karten sind bis {time} reserviert.",
  mailHeldTitleEvent: "Ihre Karten für {show} sind bis {time} reserviert",
  mailHeldEvent:
    "Wir reservieren Ihre Karten bis {time}. Bitte schließen Sie Ihre Buchung bis dahin ab, sonst gehen sie wieder in den Verkauf.",
  mailExpiredEvent:
    "Ihre Reservierung für {show} wurde nicht rechtzeitig vollständig bezahlt, daher sind die Karten wieder im Verkauf.",
};
