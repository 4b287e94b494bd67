import { Role } from "@lockstep/domain/contract/context";
import { ticketingContract } from "@lockstep/domain/ticketing/ticketing-contract";
import { assetWithId } from "@lockstep/gateway/client/units/all-rows";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import { defineEffects } from "@lockstep/host/ports/effect-functions";
import type {} from "@lockstep/host/node/node-plugin"; // app.effects
import { officeFor } from "../site/office.ts";
import { servedVenue } from "../site/served-venue.ts";
import { issuerWithoutSite, languageOf, letterheadOf, letterheadText } from "./letterhead.ts";

/** Logs the letterhead of new documents. It reads only the folder: a document has the edits of staff from its own moment. */
export const letterheadEffect: GatewayPlugin = async (app) => {
  const { brand, cluster, effects } = app;
  const office = officeFor(cluster, { principalId: 0, roles: Role.Operator });
  const folder = servedVenue(app)?.folder ?? issuerWithoutSite(brand);
  effects.provide(
    defineEffects(ticketingContract, {
      ReadLetterhead: {
        attemptsMax: 90,
        async run({ assetId, language }) {
          const asset = await assetWithId(office, assetId);
          return { letterhead: letterheadText(letterheadOf(folder, languageOf(folder, language), asset)) };
        },
      },
    }),
  );
};
