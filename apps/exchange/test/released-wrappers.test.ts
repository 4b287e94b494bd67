import { join } from "node:path";
import { FrameType } from "@lockstep/cluster/client-protocol/frame";
import { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import { Ledger } from "@lockstep/domain/accounts/ledger";
import { ticketingContract } from "@lockstep/domain/ticketing/ticketing-contract";
import { ticketingService } from "@lockstep/domain/ticketing/ticketing-messages";
import { Ticketing } from "@lockstep/domain/ticketing/ticketing-service";
import { type ApplicationDefinition, defineApplication, type Feature } from "@lockstep/host/feature";
import { repositoryRoot } from "@lockstep/host/node/application-folder";
import { planAliases, REFERENCE } from "@lockstep/tools/old-paths/aliases";
import type { Definition } from "@lockstep/tools/old-paths/move-table";
import { movedModules } from "@lockstep/tools/old-paths/moved-modules";
import { oldPaths } from "@lockstep/tools/packaging/releases";
import { readSurface, sourcesOf } from "@lockstep/tools/packaging/surface";
import { theatre } from "@lockstep/theatre/feature";
import { expect, test } from "vitest";
import { recordState, StateRecorder, StateReplayer } from "../../../domain/contract/test/state-record.ts";
import { application } from "../application.ts";
import { readRecorded } from "../../framework/testing/test/recorded/recorded-log.ts";

type Wrappers = Record<string, (...terms: unknown[]) => unknown>;

const { aliases } = planAliases(oldPaths(), readSurface(repositoryRoot), movedModules);
const sources = sourcesOf(repositoryRoot);

/** Evaluates the functions that the package defines for released modules. */
async function wrappersOf(...modules: string[]): Promise<Wrappers> {
  const wrappers: Wrappers = {};
  for (const { exports, used } of aliases.filter(({ module }) => modules.includes(module))) {
    const places: Record<string, unknown> = {};
    for (const [reference, { module, name }] of used) {
      places[reference] = ((await import(sources.get(module)!)) as Wrappers)[name];
    }
    for (const [name, found] of exports) {
      const text = (found as Definition).value?.[0].replaceAll(REFERENCE, 'places["$&"]');
      // oxlint-disable-next-line typescript/no-implied-eval -- The text is a row of the table.
      if (text !== undefined) wrappers[name] = new Function("places", `return ${text}`)(places) as never;
    }
  }
  return wrappers;
}

const ticketingModules = [
  "after-sale/after-sale-state",
  "catalogue-state",
  "claims-state",
  "each-entity",
  "fairness/fairness-state",
  "series/series-desk",
  "shows/show-state",
  "ticketing-copy",
  "ticketing-snapshot",
];
const old = await wrappersOf(...ticketingModules.map((module) => `domain/ticketing/${module}`));
const ledger = new Ledger();
const recordedOffice = replayedOffice();
const snapshot = recordState(recordedOffice, 2);

function replayedOffice(): Ticketing {
  let ticketing: Ticketing | undefined;
  const watched: Feature = {
    ...theatre,
    services: (shared) => [ticketingService((ticketing = new Ticketing(shared.ledger)))],
  };
  const definition = application as ApplicationDefinition;
  const features = definition.features.map((feature) => (feature === theatre ? watched : feature));
  const made = defineApplication({ ...definition, features });
  const { batches, recorded } = readRecorded(join(import.meta.dirname, "recorded"), 2);
  const { clusterId, seed } = recorded;
  const machine = new StateMachine({ services: () => made.services(), versionMax: 2, clusterId, seed });
  for (const batch of batches) machine.apply(batch);
  return ticketing!;
}

test("the ticket office's former snapshot functions write, read and copy its whole state", () => {
  const { catalogue, office } = recordedOffice;
  const [writer, loaded, adopted] = [new StateRecorder(), new Ticketing(ledger), new Ticketing(ledger)];
  old.writeState(catalogue, office, writer, 2);
  old.loadState(loaded.catalogue, loaded.office, new StateReplayer(writer.entities), 2);
  const copied = old.copyTicketing(catalogue, office, (array: Int32Array) => array.slice());
  old.adoptTicketing(adopted.catalogue, adopted.office, structuredClone(copied));
  expect(writer.entities).toEqual(snapshot);
  expect(recordState(loaded, 2)).toEqual(snapshot);
  expect(recordState(adopted, 2)).toEqual(snapshot);
});

test("those for its parts write and read the same entities, one part after the other", () => {
  const entities = snapshot.filter(({ kind }) => kind !== "boxOffice" && kind !== "pastShows");
  const reader = new StateReplayer(entities);
  const { catalogue, office } = new Ticketing(ledger);
  old.loadCharts(catalogue, reader);
  old.loadShows(catalogue, ledger, reader, 2);
  old.loadChanges(catalogue.shows, reader);
  old.loadFairness(catalogue.shows, reader);
  old.eachEntity(reader, "hold", (holdId: number) => old.loadHold(office, holdId, reader, 2));
  old.eachEntity(reader, "ticket", (ticketId: number) => old.loadTicket(office, ticketId, reader, 2));
  old.loadSeries(office.series, reader);
  old.loadAfterSale(office, reader);

  const writer = new StateRecorder();
  const shows = [...catalogue.shows.values()];
  old.writeCharts([...catalogue.charts.values()], writer);
  old.writeShows(shows, writer, 2);
  old.writeChanges(shows, writer);
  old.writeFairness(shows, writer);
  for (const slot of office.holds.slotsById()) old.writeHold(office, slot, writer, 2);
  for (const { kind, key } of entities) {
    if (kind === "ticket") old.writeTicket(office.tickets, key, writer, 2);
  }
  old.writeAfterSale(office, writer);
  expect(entities.map(({ kind }) => kind)).toEqual(
    expect.arrayContaining(["seat", "show", "hold", "ticket"]),
  );
  expect(writer.entities).toEqual(entities);
});

test("the former functions for frames read what they write", async () => {
  const codec = await wrappersOf("cluster/client-protocol/frame-codec");
  const decoded = (decode: string, frame: unknown): unknown =>
    codec[decode](new DataView((frame as Uint8Array).buffer), 0, (frame as Uint8Array).length);
  const leader = { leaderId: 2, leaderAddress: "node-2:7000" };
  expect(decoded("decodeNotLeader", codec.encodeNotLeader(leader))).toEqual(leader);
  expect(decoded("decodeError", codec.encodeError(3, "no"))).toEqual({ code: 3, text: "no" });
  expect(decoded("decodeNumberAndText", codec.encodeHalted(9, "bug"))).toEqual({ number: 9, text: "bug" });
  const [resync, caughtUp] = [FrameType.Resync, FrameType.CaughtUp].map((type) =>
    codec.encodePlace(type, 1, { position: 5, step: 0 }),
  );
  expect(resync).not.toEqual(caughtUp);
});

test.each(["domain/contract/json", "domain/contract/json/json"])(
  "a field's form from %s has toText",
  async (module) => {
    const { fieldForm } = await wrappersOf(module);
    const form = fieldForm(ticketingContract, "showId", { kind: "id" }) as Wrappers;
    expect(form.toText(7)).toBe('"7"');
  },
);
