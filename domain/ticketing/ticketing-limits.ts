/** Limits of the ticketing service, with their units and reasons. Tests may pass smaller ones. */
export interface TicketingLimits {
  readonly chartsMax: number;
  readonly sectionsPerChartMax: number;
  readonly rowsPerChartMax: number;
  readonly seatsPerChartMax: number;
  readonly showsMax: number;
  /**
   * Number of holds, pending and ended, that the service remembers; a power of two. At most three quarters of
   * them are pending.
   */
  readonly holdsMax: number;
  readonly ticketsMax: number;
  /** Accounts whose choice of a language for emails is remembered. */
  readonly languagesMax: number;
  /** Contacts of accounts. The oldest makes room, as in the following tables. */
  readonly contactsMax: number;
  /** Emails that wait while no sender runs. */
  readonly waitingEmailsMax: number;
  readonly undeliveredEmailsMax: number;
  /** Emails to all guests of a show. A letter is forgotten with its announcement. */
  readonly announcementsMax: number;
  /** Bank entries that are recognised in a later statement. */
  readonly knownTransfersMax: number;
  /** Incoming transfers that wait for a clerk. None makes room: further ones are rejected. */
  readonly openTransfersMax: number;
  /** Delay of a timer that indicates an outage of the cluster; infinite for clocks that jump, as in tests. */
  readonly outageUs: number;
}

export const ticketingLimits: TicketingLimits = {
  chartsMax: 1_000,
  sectionsPerChartMax: 999, // The id of a show's section is 1,000 times the show's id plus the section's number.
  rowsPerChartMax: 20_000,
  seatsPerChartMax: 200_000, // The largest stadium has 115,000.
  showsMax: 10_000, // Shows in memory: 100 days of a venue with 100 shows a day.
  holdsMax: 131_072, // 500 customers a second for four minutes, each with a hold.
  ticketsMax: 4_000_000,
  languagesMax: 1_000_000,
  contactsMax: 1_000_000,
  waitingEmailsMax: 100_000,
  undeliveredEmailsMax: 1_000,
  announcementsMax: 200,
  knownTransfersMax: 100_000,
  openTransfersMax: 5_000,
  outageUs: 3_000_000, // The cluster elects a new leader within one second.
};

/** Highest id of charts and shows, which operators choose. */
export const idMax = 1_000_000;
/** Limit of `showsMax` before version 2. */
export const showsMaxAtFirst = 1_000;
/** Most seats of one `AddSeats`, so that a command stays below 8 KiB. */
export const seatsPerCommandMax = 256;
/** Most seats or places of one hold. The limit bounds the work of one command and the size of its events. */
export const seatsPerHoldMax = 200;
/** Limit of `seatsPerHoldMax` before version 2. */
export const seatsPerHoldMaxAtFirst = 32;
/** Most seats of one section, so that its snapshot fits into one reply of at most 90 KB. */
export const seatsPerSectionMax = 10_000;
/** Most places of one general-admission area. */
export const generalAdmissionPlacesMax = 1_000_000;
/** Most shows of one series, and most holds that are bought in one step. */
export const showsPerSeriesMax = 50;
/** Most seats, over all dates, that one command repeats a show for. Each takes 15 bytes. */
export const repeatedSeatsMax = 3_000_000;
/** Most prices of one list: eight price types in each category. */
export const pricesPerListMax = 256;
/** Most price categories. They are numbered from 1. */
export const categoriesMax = 32;
/** Largest absolute coordinate, so that sums of squared distances stay integers below 2^53. */
export const coordinateMax = 1_000_000;
/** Longest hold, and longest extension: a year, for example for a school class that pays by invoice. */
export const holdDurationUsMax: number = 366 * 86_400_000_000;
/** Limit of `holdDurationUsMax` before version 2: one day. */
export const holdDurationUsMaxAtFirst = 86_400_000_000;
/** Highest price of one seat in minor units, so that the price of a hold stays below 2^53. */
export const priceMax = 1_000_000_000_000;
/** Most tickets of a show whose tax one command corrects. Each gets two receipts. */
export const correctedTicketsMax = 3_000;
/** Most rows in each list of a page of unpaid invoices, or of owed money. */
export const moneyRowsMax = 500;
/** Longest text of the public site. */
export const siteTextBytesMax = 16_000;
/** Largest logo or poster that the log stores; a poster of 1,200 pixels has about a third of it. */
export const pictureBytesMax = 600_000;
/** Largest part of a picture, so that its command stays below 64 KiB in JSON too. */
export const picturePartBytesMax = 40_000;
/** Room for all stored texts and pictures. Every snapshot has them. */
export const siteBytesMax = 32_000_000;

/** Most products of a show, beside its price types. */
export const productsMax = 100;

/** Most quotas of a show, beside the areas of its hall: a slot every five minutes for sixteen hours. */
export const quotasMax = 200;

/** Most quotas from each of which one product takes a place: the matches of a season. */
export const quotasPerProductMax = 50;

/** Most questions of one product. */
export const questionsMax = 12;
