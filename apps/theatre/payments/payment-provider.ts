/** A payment that a customer owes. */
export interface Charge {
  readonly paymentId: string;
  readonly assetId: number;
  /** Amount in minor units. */
  readonly amount: number;
  /** The provider's identifier of the customer's card; empty without one. */
  readonly cardToken: string;
}

export interface ChargeOutcome {
  readonly paymentId: string;
  readonly outcome: "authorised" | "captured" | "failed";
  /** The provider's identifier of the charge. */
  readonly reference: string;
  /** Captured amount in minor units; absent before the capture. */
  readonly amount?: number;
}

export interface Refund {
  readonly refundId: string;
  readonly paymentId: string;
  /** The provider's identifier of the charge. */
  readonly reference: string;
  /** Amount in minor units. */
  readonly amount: number;
}

/** A refund that the service had accepted, and whose money has come back to the venue. */
export type FailedRefund = Omit<Refund, "reference">;

/**
 * A payment service, as the ticket office uses it. The listener gets outcomes as from webhooks: at any time, and possibly
 * twice. Its promise is fulfilled when the log has the outcome. It is rejected, and the cause logged, if the office
 * refuses the report or the runner ends first.
 */
export interface PaymentProvider {
  onOutcome(listener: (outcome: ChargeOutcome) => Promise<void>): void;
  /**
   * Absent if the service accepts no refund that can fail later. The listener returns false if the office has
   * forgotten the payment.
   */
  onFailedRefund?(listener: (refund: FailedRefund) => Promise<boolean>): void;
  /** Charges a payment, or checks on it. Repeating the call for the same payment makes no second charge. */
  charge(charge: Charge): Promise<void>;
  /**
   * Pays a refund. Repeating the call for the same refund pays once.
   *
   * @returns true if the money went back; false if the service has refused it, so that the office may pay it
   * @throws if the outcome is open or unknown
   */
  refund(refund: Refund): Promise<boolean>;
}

/** A payment service with pages of its own, where guests enter their cards. */
export interface HostedPayments extends PaymentProvider {
  /** Returns the smallest charge in minor units; absent if there is none. @param currency ISO code, such as `EUR` */
  minimumIn?(currency: string): number;
  /** Returns the address of the page on which the guest pays; undefined if the payment is over. */
  pageOf(paymentId: string): Promise<string | undefined>;
  /** Closes the page of a payment, which then fails, unless the guest has paid. */
  close(paymentId: string): Promise<void>;
}
