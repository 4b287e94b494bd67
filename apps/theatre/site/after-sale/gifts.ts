import { SignedText } from "@lockstep/gateway/access/signed-text";

/** Tickets that a guest passes on. */
export interface Gift {
  readonly principalId: number;
  readonly accountId: number;
  readonly showId: number;
  readonly ticketIds: readonly string[];
}

const LIFETIME_S = 180 * 86_400;

/** Texts for links that open the tickets of one guest to another. The tickets move when a person takes them. */
export class Gifts {
  readonly #texts: SignedText;

  /** @param secret the same on all nodes */
  constructor(secret: Uint8Array) {
    this.#texts = new SignedText({ name: "gift of tickets", secret, lifetimeS: LIFETIME_S });
  }

  keyFor({ principalId, accountId, showId, ticketIds }: Gift): string {
    return this.#texts.sign([principalId, accountId, showId, ...ticketIds].join("-"));
  }

  /** @returns undefined for a key that is wrong or too old */
  read(key: string): Gift | undefined {
    const [principalId, accountId, showId, ...ticketIds] = this.#texts.read(key)?.split("-") ?? [];
    if (ticketIds.length === 0) return undefined;
    return {
      principalId: Number(principalId),
      accountId: Number(accountId),
      showId: Number(showId),
      ticketIds,
    };
  }
}
