/** Says why an order or its change failed. An order without an answer must not be sent again unseen. */
export function orderRefusal({ code, message }: Error & { readonly code?: string }): string {
  return code === "OUTCOME_UNKNOWN"
    ? "The request timed out. Check your orders and fills before you resend it: the exchange may have accepted it."
    : message;
}
