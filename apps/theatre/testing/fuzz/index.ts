import { ticketingService } from "@lockstep/domain/ticketing/ticketing-messages";
import { Ticketing } from "@lockstep/domain/ticketing/ticketing-service";
import type { Fuzzing } from "@lockstep/test-kit/fuzz/target";

export const fuzzing: Fuzzing = { smallService: (ledger) => ticketingService(new Ticketing(ledger)) };
