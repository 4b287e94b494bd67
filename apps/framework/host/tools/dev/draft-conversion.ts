import { REMOVED } from "@lockstep/cluster/state-machine/services/service-versions";
import {
  decodeActivateVersion,
  decodeEffectReport,
  encodeEffectReport,
  encodeTimePassed,
  encodeVersionStep,
  schemaIdOf,
  SystemTemplate,
  templateIdOf,
  Verdict,
} from "@lockstep/cluster/state-machine/system-messages";
import { REJECTED_TEMPLATE_ID, resultNameOf } from "@lockstep/domain/contract/contract";
import { SYSTEM_SCHEMA_ID } from "@lockstep/domain/contract/errors/system-rejections";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import type { Protocol } from "@lockstep/domain/contract/protocol";
import {
  type FormerReader,
  formerMessages,
} from "@lockstep/domain/contract/services/declaration/former-messages";
import { type LostField, lostFields } from "@lockstep/domain/contract/services/declaration/lost-fields";
import { numbered, type Numbers } from "@lockstep/domain/contract/services/declaration/numbers";
import { withRenames } from "@lockstep/domain/contract/services/declaration/renames";
import { type EffectKind, effectKindsOf } from "@lockstep/domain/contract/services/effects/effect-kind";
import { codeInProduct } from "@lockstep/domain/contract/services/extensions/extension-numbers";
import { viewOf } from "@lockstep/domain/contract/wire/codec/layout";
import { upperSnake } from "@lockstep/domain/contract/wire/schema/names";
import type { Application } from "../../application.ts";
import { decodedMessageAt, type DecodedMessage } from "../../node/decoded-message.ts";
import {
  type DeclaredService,
  declaredServicesOf,
  isExtension,
  type ServiceNote,
} from "../../node/versions/declared-services.ts";

/** Template id of a command that the draft no longer has. A service rejects it as unsupported. */
const GONE = REJECTED_TEMPLATE_ID - 1;

/**
 * Converts the messages of earlier drafts into those of this build. A draft is numbered anew from the last release, so the same
 * id may now mean another message, and the same offset another field. Messages of released versions stay as they are.
 */
export class DraftConversion {
  readonly drafts: readonly Draft[];
  /** Schema ids of extensions that were only tried. */
  private readonly abandoned: readonly number[];

  constructor(
    private readonly application: Application,
    notes: readonly ServiceNote[],
  ) {
    const services = declaredServicesOf(application);
    this.drafts = services.flatMap((service) => {
      const note = notes.find(
        ({ name }) => name === service.name || name === service.declaration.renamedFrom,
      );
      if (note === undefined || JSON.stringify(note.numbers) === JSON.stringify(service.numbers)) return [];
      return [
        new Draft(
          service,
          note,
          application.protocols.find(({ contract }) => contract.name === service.name)!,
        ),
      ];
    });
    this.abandoned = notes
      .filter(
        ({ numbers, releasedVersion }) =>
          releasedVersion === 0 && !services.some((each) => each.numbers.schemaId === numbers.schemaId),
      )
      .map(({ numbers }) => numbers.schemaId);
  }

  get isNeeded(): boolean {
    return this.drafts.length + this.abandoned.length > 0;
  }

  /** Converts a message of the log. @returns undefined if it stays */
  readonly command = (message: Uint8Array): Uint8Array | undefined => {
    const view = viewOf(message);
    if (schemaIdOf(view, 0) !== SYSTEM_SCHEMA_ID) return this.draftOf(schemaIdOf(view, 0))?.convert(message);
    if (templateIdOf(view, 0) === SystemTemplate.ActivateVersion) return this.activation(view);
    if (templateIdOf(view, 0) !== SystemTemplate.EffectReport) return undefined;
    const report = decodeEffectReport(view, 0);
    const data =
      report.verdict === Verdict.Succeeded && report.data.length > 0 ? this.command(report.data) : undefined;
    return data && encodeEffectReport({ ...report, data });
  };

  /** Decodes a reply or event of the earlier build, under the present names. */
  output(view: DataView): DecodedMessage {
    const schemaId = schemaIdOf(view, 0);
    const present = (): DecodedMessage => decodedMessageAt(view, 0, this.application.protocols);
    if (templateIdOf(view, 0) !== REJECTED_TEMPLATE_ID) {
      return this.draftOf(schemaId)?.decode(view) ?? present();
    }
    const [code] = this.drafts.flatMap(
      (draft) => draft.rejectionLabel(schemaId, view.getUint16(8, true)) ?? [],
    );
    const rejection = present();
    return code === undefined ? rejection : { ...rejection, fields: { ...rejection.fields, code } };
  }

  private activation(view: DataView): Uint8Array | undefined {
    const { schemaId, from, version } = decodeActivateVersion(view, 0);
    const draft = this.draftOf(schemaId);
    if (draft === undefined) return this.abandoned.includes(schemaId) ? encodeTimePassed() : undefined;
    return encodeVersionStep({
      schemaId: draft.service.numbers.schemaId,
      from: draft.versionFor(from),
      version: draft.versionFor(version),
    });
  }

  private draftOf(schemaId: number): Draft | undefined {
    return this.drafts.find(({ before }) => before.schemaId === schemaId);
  }
}

/** A service whose numbers differ from those of the earlier build. */
class Draft {
  /** Earlier numbers, under the present names. */
  readonly before: Numbers;
  /** Parts of them that this build cannot read. */
  readonly lost: readonly LostField[];
  /** Those that had data in a converted message. */
  readonly discarded: Set<LostField> = new Set();
  private readonly releasedVersion: number;
  private readonly readers: ReadonlyMap<number, FormerReader>;
  private readonly effectsByResult: ReadonlyMap<string, EffectKind>;

  constructor(
    readonly service: DeclaredService,
    note: ServiceNote,
    private readonly protocol: Protocol,
  ) {
    const { declaration, released } = service;
    const before = (this.before = withRenames(declaration, note.numbers));
    this.releasedVersion = Math.min(note.releasedVersion, released?.version ?? 0);
    this.lost = lostFields(declaration, numbered(declaration, note.numbers)).filter(
      ({ isDropped }) => !isDropped,
    );
    const former = [
      ...before.former,
      ...Object.entries(before.messages).map(([name, each]) => ({ name, ...each })),
    ];
    this.readers = new Map(
      formerMessages(declaration, { ...before, messages: {}, former }).map((reader) => [reader.id, reader]),
    );
    this.effectsByResult = new Map(
      [...effectKindsOf(protocol.contract)].map(([name, kind]) => [resultNameOf(name), kind]),
    );
  }

  versionFor(version: number): number {
    const { numbers, released } = this.service;
    if (version === REMOVED) return version;
    return version > (released?.version ?? Infinity) ? numbers.version : Math.min(version, numbers.version);
  }

  /** Converts a command, or the result of an effect. */
  convert(message: Uint8Array): Uint8Array | undefined {
    const view = viewOf(message);
    const reader = this.readerOf(view);
    if (reader === undefined) return undefined;
    for (const lost of this.lost) if (hasData(reader, view, lost)) this.discarded.add(lost);
    const effect = this.effectsByResult.get(reader.name);
    const converted =
      effect?.encodeResult(reader.read(view, 0), this.service.numbers.version) ?? this.encode(reader, view);
    if (converted !== undefined) return converted;
    const gone = Uint8Array.from(message);
    viewOf(gone).setUint16(2, GONE, true);
    return gone;
  }

  /** Leaves out the fields that the earlier build lacked: they are no difference. */
  decode(view: DataView): DecodedMessage | undefined {
    const reader = this.readerOf(view);
    if (reader === undefined) return undefined;
    const converted = this.encode(reader, view);
    if (converted === undefined) return { service: this.service.name, name: reader.name, fields: {} };
    const { fields, ...decoded } = decodedMessageAt(viewOf(converted), 0, [this.protocol]);
    const old = reader.readOld(view, 0);
    return { ...decoded, fields: Object.fromEntries(Object.entries(fields).filter(([name]) => name in old)) };
  }

  rejectionLabel(schemaId: number, code: number): string | undefined {
    const { before, service } = this;
    const isMeant = (own: number): boolean =>
      schemaId === before.schemaId
        ? own === code
        : isExtension(service) && codeInProduct(before.schemaId, own) === code;
    const name = Object.keys(before.rejections).find((each) => isMeant(before.rejections[each]!));
    return name && upperSnake(name);
  }

  private readerOf(view: DataView): FormerReader | undefined {
    return Math.max(1, view.getUint16(6, true)) > this.releasedVersion
      ? this.readers.get(templateIdOf(view, 0))
      : undefined;
  }

  private encode({ name, read }: FormerReader, view: DataView): Uint8Array | undefined {
    const message = this.protocol.named(name);
    if (message === undefined) return undefined;
    const buffer = new MessageBuffer();
    message.encode(read(view, 0), buffer);
    return buffer.copy();
  }
}

function hasData({ id, readOld }: FormerReader, view: DataView, { place, path }: LostField): boolean {
  if (!place.startsWith(`${id}.`)) return place === `${id}`;
  const value = readOld(view, 0)[path.split(".")[1]!];
  return typeof value === "object" ? (value as ArrayLike<unknown>).length > 0 : Boolean(value);
}
