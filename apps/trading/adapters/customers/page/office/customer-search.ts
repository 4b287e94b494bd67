import { useEffect, useState } from "preact/hooks";
import type { Replied } from "../../api.ts";
import { LAST_ROW, query } from "../kit.tsx";

type Page = Replied<"customers.search-customers">;

/** Time without a key press after which a typed text is searched. */
export const TYPING_PAUSE_MS = 400;

/**
 * Searches once for each text, and reads on until a page is full. A search may read every customer, so nothing repeats it.
 *
 * @param text undefined searches nothing
 * @returns the customers so far; `isComplete` once no more will be added
 */
export function useCustomerSearch(
  text: string | undefined,
  beforeId: number | undefined,
  delayMs: number = 0,
): Partial<Page> & { readonly isComplete?: boolean; readonly error?: Error } {
  const request = JSON.stringify([text, beforeId]);
  const [last, setLast] = useState<ReturnType<typeof useCustomerSearch> & { readonly request: string }>();
  useEffect(() => {
    if (text === undefined) return undefined;
    let isWanted = true;
    const readOn = async (found: Page["customers"], from: number | undefined): Promise<void> => {
      const page = await pageOf(text, from);
      if (!isWanted) return;
      const customers = [...found, ...page.customers];
      const isComplete = page.nextBeforeId === undefined || customers.length > LAST_ROW;
      if (isComplete || customers.length > 0) setLast({ ...page, customers, isComplete, request });
      if (!isComplete) await readOn(customers, page.nextBeforeId);
    };
    const timer = setTimeout(
      () => void readOn([], beforeId).catch((error: Error) => isWanted && setLast({ error, request })),
      delayMs,
    );
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [request]);
  return last?.request === request ? last : {};
}

async function pageOf(text: string, beforeId: number | undefined): Promise<Page> {
  try {
    return await query("customers.search-customers", { text, beforeId });
  } catch (error) {
    if ((error as { readonly code?: string }).code !== "UNSUPPORTED") throw error;
    // Version 3 of the service is not active yet.
    const { customers } = await query("customers.find-customers", { text, beforeId });
    const last = customers.at(LAST_ROW);
    return { customers, ...(last && { nextBeforeId: last.accountId }) };
  }
}
