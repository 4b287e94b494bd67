import type { en } from "./en.ts";

export const fr: typeof en = {
  tickets: "Billets",
  productCount: "Quantité de « {product} »",
  option: "Choisissez une option",
  timeSlot: "Choisissez un horaire",
  pleaseChoose: "Veuillez choisir",
  noAddOn: "Non merci",
  addOns: "Suppléments",
  addOnsForEach:
    "Ils s’appliquent à chacun de ces billets. Dans le panier, vous pouvez les modifier billet par billet.",
  includes: "Comprend {products}",
  atLeast: "Au moins {count} par commande.",
  atMost: "Au plus {count} par commande.",
  atLeastEach: "Au moins {count} par billet.",
  atMostEach: "Au plus {count} par billet.",
  onSaleUntil: "En vente jusqu’au {time}.",
  onSaleAfter: "En vente après « {product} »",
  onSaleLater: "En vente plus tard",
  saleEnded: "N’est plus en vente",
  someNeedCode: "Certains billets nécessitent un code. Si vous en avez un, saisissez-le ci-dessous.",
  noProducts: "Veuillez choisir au moins un billet.",
  productNotOnSale: "Cet article n’est pas en vente pour le moment.",
  productNeedsCode: "Un code est nécessaire pour réserver cet article.",
  productSoldOut: "Il ne reste pas assez de places. Veuillez en prendre moins ou faire un autre choix.",
  optionNeeded: "Veuillez choisir l’une des options.",
  addOnAlone: "Ce supplément n’est pas proposé avec ce billet.",
  addOnMissing: "Chacun de ces billets nécessite ce supplément. Veuillez le choisir.",
  tooFewOfProduct: "Veuillez en prendre davantage.",
  tooManyOfProduct: "Veuillez en prendre moins.",
  addOnParted:
    "Les suppléments restent liés à leur billet : ils se transfèrent ensemble et ne peuvent pas être revendus.",
  answerMissing: "Veuillez répondre aux questions obligatoires pour chaque billet.",
  answerNeeded: "Veuillez répondre à « {question} ».",
  answerTooLong: "Votre réponse à « {question} » est trop longue. Veuillez la raccourcir.",
  answerNoDate: "« {question} » attend une date au format année-mois-jour : 2027-03-14.",
  answerNoChoice: "Veuillez choisir l’une des réponses proposées pour « {question} ».",
  optional: "facultatif",
  answerLater:
    "Vous pourrez répondre plus tard aux questions facultatives, ou envoyer un lien à chaque participant.",
  updateCart: "Mettre à jour le panier",
  addAnother: "Un de plus : {product}",
  attendees: "Informations sur les participants",
  attendeeLink: "Lien pour le participant",
  attendeeLinks:
    "Répondez pour chaque billet, ou envoyez son lien au participant. Le lien montre ce billet avec son code, et rien d’autre de votre commande.",
  attendeeLinkEnded:
    "Ce lien n’est plus valable. Veuillez vous adresser à la personne qui a réservé votre billet.",
  yourTicket: "Votre billet",
  saveAnswers: "Enregistrer",
  answersSaved: "Vos réponses ont été enregistrées.",
  answersClosed: "Ce billet a été utilisé à l’entrée : ses informations ne peuvent plus être modifiées.",
  mailAttendees:
    "Le lien ci-dessous vous permet de renseigner chaque participant, ou de lui envoyer son propre lien.",
  openingTimes: "Accès",
  waitFor: "Que souhaitez-vous réserver ?",
  hallSeats: "Places",
  changeOption: "Modifier",
  exchangeProducts: "Choisissez ce que vous souhaitez en échange de {places}.",
  nothingToExchange: "Ces billets ne peuvent être échangés contre rien ici.",
  exchangeOneKind: "Veuillez échanger séparément les places, les autres billets et les suppléments.",
  minimumKept:
    "Ces billets ne sont vendus qu’à partir d’un nombre minimum. Veuillez en garder au moins autant, ou tous les rendre ou les échanger.",
  addOnsGoAlong:
    "Les suppléments suivent leur billet. Pour ne rendre qu’un supplément, sélectionnez-le sans son billet.",
  paymentWay: "Mode de paiement",
  wayBoxOffice: "Au guichet",
  wayInvoice: "Virement bancaire, avec facture",
  transferTerms:
    "Vous recevez la facture tout de suite, et les billets à réception de votre paiement. Merci de payer avant le {time}.",
  company: "Entreprise ou organisation",
  billingAddress: "Adresse de facturation et numéro de TVA",
  orderOnInvoice: "Réserver et payer {amount} par virement",
  addressNeeded: "Veuillez indiquer l’adresse de facturation de votre entreprise.",
  addressTooLong:
    "Le nom de l’entreprise et son adresse sont trop longs pour nos factures. Veuillez les raccourcir.",
  noTransfer: "Ce panier ne peut pas être réglé par virement. Veuillez le vérifier et payer autrement.",
  invoiced:
    "Merci ! Nous vous envoyons la facture par e-mail. Vos billets suivront à réception de votre virement.",

  aboutEvent: "À propos de l’événement",
  cancelledLongEvent: "Cet événement est annulé. Tous les billets seront remboursés.",
  cancelledTicketEvent:
    "Cet événement est annulé. Les billets sont remboursés sur le moyen de paiement d’origine, ou au guichet s’ils y ont été réglés.",
  codeUsedEvent: "Votre code a été accepté.",
  badCodeEvent: "Ce code n’est pas valable pour cet événement ou a déjà été utilisé.",
  queueTextEvent:
    "Cet événement est très demandé. Rejoignez la file d’attente : vous gardez votre place même si vous fermez cette page.",
  toCartEvent: "Vos billets pour cet événement sont dans votre panier",
  toReservationEvent: "Vous avez une réservation pour cet événement",
  accountFullEvent: "Vous avez atteint le nombre maximal de billets pour cet événement.",
  accountLimitEvent:
    "Vous pouvez encore réserver {count} billet pour cet événement. | Vous pouvez encore réserver {count} billets pour cet événement.",
  overLimitEvent:
    "Cela dépasserait le nombre de billets autorisé par personne pour cet événement. Veuillez en prendre moins.",
  wrongCountEvent: "Cette quantité n’est pas possible. Veuillez saisir un nombre entier plus petit.",
  refusedEvent: "Ce n’est malheureusement pas possible pour cet événement.",
  showBegunEvent:
    "Ce n’est plus possible en ligne pour cet événement. Veuillez vous adresser à la billetterie.",
  seatsUnavailableEvent: "Ce choix n’est pas disponible pour ces billets. Veuillez en faire un autre.",
  returnsUntilEvent:
    "Les billets sont remboursables jusqu’à {count} heure avant l’événement. | Les billets sont remboursables jusqu’à {count} heures avant l’événement.",
  returnsUntilStartEvent: "Les billets sont remboursables jusqu’au début de l’événement.",
  returnsClosedEvent:
    "L’annulation n’est plus possible pour cet événement. Vous pouvez encore transférer ces billets.",
  pickedSeatsEvent: "{count} billet | {count} billets",
  waitTextEvent: "Si des billets se libèrent, nous les réservons pour vous et vous écrivons.",
  exchangeTextEvent:
    "Choisissez une autre date, un autre horaire ou un autre billet. La différence de prix est facturée ou remboursée.",
  exchangeOldEvent: "Vous avez : {places}",
  exchangeNewEvent: "Vous recevez : {places}",
  exchangeOtherEvent: "Faire un autre choix",
  exchangeKeptEvent: "Vous gardez vos billets actuels jusqu’à la fin du paiement.",
  payByTransferEvent:
    "Merci de virer {amount} avec la référence {reference}. Vos billets sont réservés jusqu’au {time}.",
  payAtTheatreEvent:
    "Merci de régler {amount} au guichet avant le {time}. Nous gardons vos billets jusque-là.",
  invoiceHeldEvent: "Vos billets sont réservés jusqu’au {time}.",
  mailHeldTitleEvent: "Vos billets pour {show} sont réservés jusqu’au {time}",
  mailHeldEvent:
    "Nous gardons vos billets jusqu’au {time}. Merci de finaliser votre réservation d’ici là, sinon ils seront remis en vente.",
  mailExpiredEvent:
    "Votre réservation pour {show} n’a pas été entièrement réglée à temps : les billets sont remis en vente.",
};
