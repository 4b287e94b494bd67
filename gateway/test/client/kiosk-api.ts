import type { ApiOf } from "@lockstep/domain/contract/wire/json/api-types";
import type { kioskContract } from "../fixtures/kiosk-contract.ts";

/** Messages of the service in the gateway's tests. */
export interface KioskApi extends ApiOf<typeof kioskContract> {}
