import type { ServingCluster } from "@lockstep/cli/connection/named-cluster";
import { type Disambiguation, notesOfZone, resolveInstant } from "@lockstep/cli/input/instants";
import { positiveInteger } from "@lockstep/cli/input/positive-integer";
import { disambiguation, printNotes } from "@lockstep/cli/input/zone-options";
import { print } from "@lockstep/cli/output/terminal";
import { type Command, InvalidArgumentError } from "commander";
import { LockstepError } from "../client/index.ts";

interface AnnounceOptions {
  readonly like: number;
  readonly name: string;
  readonly onSale: string;
  readonly begins?: string;
  readonly zone?: string;
  readonly disambiguation: Disambiguation;
}

/** Adds `lockstep announce`. Its times are resolved here; the log has only instants. */
export function addCommands(program: Command, cluster: ServingCluster): void {
  program
    .command("announce")
    .description("announce a show with the hall, prices and terms of an existing one, at new times")
    .argument("<show>", "id for the new show", positiveInteger)
    .requiredOption("--like <show>", "id of the show to copy", positiveInteger)
    .requiredOption("--name <text>", "name of the new show")
    .requiredOption("--on-sale <time>", "start of the sale: 2026-03-08T10:00")
    .option("--begins <time>", "start of the show: 2026-04-11T19:30")
    .option(
      "--zone <name>",
      "time zone, such as America/New_York, for times without an offset; a time whose offset contradicts it is refused",
    )
    .addOption(disambiguation())
    .action(async (showId: number, options: AnnounceOptions) => {
      const resolve = (time: string): ReturnType<typeof resolveInstant> =>
        resolveInstant(time, options.zone, options.disambiguation);
      const { atUs: onSaleAt, notes } = resolve(options.onSale);
      const begins = options.begins === undefined ? undefined : resolve(options.begins);
      const client = await cluster.gatewayClient();
      const like = await client.query("ticketing.show", { showId: options.like });
      const terms = [
        "chartId",
        "assetId",
        "payeeAccountId",
        "holdDurationUs",
        "extensionUs",
        "accountSeatsMax",
        "limitsByAccount",
        "prices",
        "feeAccountId",
        "feeAmount",
        "feePpm",
        "taxPpm",
        "payLaterUs",
        "proofUs",
        "organiserAccountId",
        "commissionPpm",
      ] as const;
      const { products } = await client
        .query("ticketing.products", { showId: options.like })
        .catch(withoutProducts);
      if (like.chartId === 0 || products.some(({ price }) => price !== undefined)) {
        // Only a repeat copies quotas and products, and it moves their times along with the beginning.
        if (begins === undefined) {
          throw new InvalidArgumentError(`show ${options.like} sells products, whose times need --begins`);
        }
        const dates = [{ showId, startsAt: begins.atUs }];
        await client.command("ticketing.repeat-show", {
          showId: options.like,
          name: options.name,
          onSaleAt,
          dates,
        });
      } else {
        await client.command("ticketing.create-show", {
          ...(Object.fromEntries(terms.map((term) => [term, like[term]])) as Pick<
            typeof like,
            (typeof terms)[number]
          >),
          showId,
          name: options.name,
          onSaleAt,
          startsAt: begins?.atUs,
        });
      }
      const at = new Date(onSaleAt / 1_000).toISOString();
      print(
        `show ${showId} is on sale from ${at} (position ${client.lastPosition}); an ambiguous time is resolved as "${options.disambiguation}"`,
      );
      printNotes([
        ...(options.zone === undefined ? [] : notesOfZone(options.zone, onSaleAt)),
        ...notes,
        ...(begins?.notes ?? []),
      ]);
    });
}

/** A cluster whose active version has no products rejects the query. */
function withoutProducts(error: unknown): { readonly products: readonly never[] } {
  if (error instanceof LockstepError && error.code === "UNSUPPORTED") return { products: [] };
  throw error;
}
