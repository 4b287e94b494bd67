// The back office's search. It looks a customer up if the text names one, and else goes through all of them, between commands.
import { TextSearch } from "@lockstep/domain/contract/services/declaration/text-search";
import { isEncrypted } from "@lockstep/domain/contract/values/personal";
import { group, optional, u32 } from "@lockstep/host/index";
import { isSuspendedNow } from "./customers.ts";
import { type Looking, query, type Reading, type Values } from "./handlers.ts";
import { accountId, customerFields, PAGE_ROWS, personalText } from "./model.ts";
import { mailOf, mailsOf } from "./notices.ts";
import { isWholeAddress } from "./personal-texts.ts";
import { accountIn } from "./references.ts";
import { PERSONAL_DATA } from "./versions.ts";

/** Customers that a turn reads. Each may need two decryptions, and an order waits for several turns. */
const SLICE_ROWS = 10;
/** Customers that one `SearchCustomers` reads, so that it ends long before its deadline. */
const SEARCHED_MAX = 2_000;

const fields = {
  text: personalText(254, "search text; empty for all"),
  beforeId: optional(u32("last account of the previous page")),
};
const customers = group(PAGE_ROWS, "customers, newest first", { accountId, ...customerFields });

type Page = Values<{ customers: typeof customers }> & { readonly nextBeforeId?: number | undefined };

interface Candidate {
  readonly accountId: number;
  /** Number of customers that the search has read, with this one. */
  readonly readCount: number;
}

export const searchQueries = {
  FindCustomers: query({
    doc: "Finds customers by part of their name or email address, or by their account or deposit reference.",
    fields,
    reply: { customers },
    handle: (request, context) => search(request, Infinity, context, ({ customers }) => ({ customers })),
  }),

  SearchCustomers: query({
    doc: "Finds customers as FindCustomers does, among the next 2,000. So a page may be empty though more follow.",
    fields,
    reply: { customers, nextBeforeId: optional(u32("`beforeId` of the next page; absent on the last")) },
    handle: (request, context) => search(request, SEARCHED_MAX, context, (page) => page),
  }),
};

function search<Reply>(
  { text, beforeId }: Values<typeof fields>,
  readMax: number,
  context: Reading,
  replyOf: (page: Page) => Reply,
): Reply | TextSearch<Candidate, Reply, Reading> {
  const named = namedBy(text, context);
  if (named.length > 0) {
    const accountIds = named
      .filter((each) => each < (beforeId ?? Infinity))
      .sort((one, other) => other - one);
    return replyOf({ customers: listed(accountIds.slice(0, PAGE_ROWS), context) });
  }
  return new TextSearch<Candidate, Reply, Reading>({
    text,
    limit: PAGE_ROWS,
    next(last, own) {
      const { accountId: lt = beforeId, readCount = 0 } = last ?? {};
      const limit = Math.min(SLICE_ROWS, readMax - readCount);
      const slice = own.state.customers.range({ lt }, { reverse: true, limit });
      const mails = mailsOf(
        own,
        slice.map(([, row]) => row),
      );
      return slice.map(([accountId, { name, principalId }], at) => ({
        accountId,
        readCount: readCount + at + 1,
        texts: [name, mails.get(principalId) ?? ""],
      }));
    },
    answer(found, last, own) {
      const accountIds = found.map((each) => each.accountId);
      const end = found.length === PAGE_ROWS ? found.at(-1) : last?.readCount === readMax ? last : undefined;
      return replyOf({ customers: listed(accountIds, own), nextBeforeId: end?.accountId });
    },
  });
}

/** Looks up the customers whose account, reference or whole email address a text is. */
function namedBy(text: string, { state, ask, version }: Looking): number[] {
  const isAddress = isEncrypted(text) || isWholeAddress(text);
  if (!isAddress) return [accountIn(text) ?? Number(text)].filter((each) => state.customers.has(each));
  if (version < PERSONAL_DATA) return [];
  return ask("access.notice-recipients", { mail: text }).addresses.flatMap(({ principalId }) =>
    state.customers.find("byPrincipal", { principalId }).map(([accountId]) => accountId),
  );
}

function listed(accountIds: readonly number[], context: Looking): Page["customers"] {
  return accountIds.flatMap((accountId) => {
    const row = context.state.customers.get(accountId);
    if (row === undefined) return [];
    const isSuspended = isSuspendedNow(context, accountId, row);
    return { accountId, ...row, mail: mailOf(context, row), isSuspended };
  });
}
