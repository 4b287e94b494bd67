// Types of the requests in JSON, for routes, screens and the Binance API.
import type { ColumnMapping, TablePreview } from "@lockstep/host/features/bank/column-mapping";
import type { PostalAddress } from "@lockstep/host/features/bank/payee";
import type { customersExtension } from "./service/extension.ts";

export type CustomersApi = NonNullable<typeof customersExtension.types>["api"];
type Requests = CustomersApi["commands"] & CustomersApi["queries"];
export type Sent<Path extends keyof Requests> = Requests[Path]["fields"];
export type Replied<Path extends keyof Requests> = Requests[Path]["reply"];

export interface StatementUpload {
  readonly assetId: number;
  /** The file in Base64. */
  readonly file: string;
  /** True to read the file and book nothing. */
  readonly isPreview?: boolean;
  /** Order of a date such as `04/01/2027`, if no date of the file shows it. */
  readonly dateOrder?: "dayFirst" | "monthFirst";
  /** Corrections to the columns of a CSV file. */
  readonly mapping?: ColumnMapping;
}

export interface UploadedStatement {
  /** In a preview, the reason why the file cannot be booked. */
  readonly problem?: string | undefined;
  readonly table?: TablePreview | undefined;
  readonly entries: readonly (Sent<"customers.book-statement-entry"> & {
    /** `held` for a possible duplicate. A preview has only that and `known`. */
    readonly booking?: Replied<"customers.book-statement-entry">["booking"] | "held";
  })[];
  readonly balances: readonly Sent<"customers.report-balance">[];
  /** Numbers of the rows that are no payments, by their reason. */
  readonly skipped: Readonly<Record<string, number>>;
}

export interface PaymentFile {
  readonly name: string;
  readonly xml: string;
  /** Withdrawals of the export that are not in the file, because a bank would refuse their payees. */
  readonly leftOut: readonly { readonly withdrawalId: string; readonly problem: string }[];
}

export interface Simulation {
  readonly action: "deposit" | "reverse" | "pay" | "bounce";
  readonly accountId: number;
  readonly assetId: number;
  readonly amount?: number;
}

/** Routes that do more than pass a request on. `HttpClient` calls them like commands and queries. */
export interface CustomerRoutes {
  readonly commands: {
    readonly "customers.withdraw": Requests["customers.start-withdrawal"];
    readonly "customers.save-destination": Requests["customers.store-destination"];
    readonly "customers.set-postal-address": {
      readonly fields: PostalAddress & { readonly assetId: number };
      readonly reply: object;
    };
    readonly "customers.create-key": {
      readonly fields: {
        readonly accountId: number;
        readonly rights: readonly ("read" | "trade" | "moveMoney")[];
        readonly addresses?: string;
      };
      readonly reply: { readonly keyId: string; readonly secret?: string };
    };
    readonly "customers.revoke-key": { readonly fields: { readonly keyId: string }; readonly reply: object };
    readonly "customers.upload-statement": {
      readonly fields: StatementUpload;
      readonly reply: UploadedStatement;
    };
    readonly "customers.simulate": { readonly fields: Simulation; readonly reply: object };
  };
  readonly queries: {
    readonly "customers.payment-file": {
      readonly fields: Sent<"customers.payment-file-transfers">;
      readonly reply: PaymentFile;
    };
    readonly "customers.provider": {
      readonly fields: object;
      readonly reply: { readonly isSimulated: boolean };
    };
  };
  readonly channels: {};
}
