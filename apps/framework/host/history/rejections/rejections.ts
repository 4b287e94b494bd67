/**
 * Keeps the rejected commands of all services, and answers `history.rejections`.
 *
 * A rejection is stored once, in the block of its position. Each way to ask has an index: a list of cursors for each hash of a
 * filter. Hashes only narrow the search; the rows themselves decide who sees them.
 */
import { type Context, Role } from "@lockstep/domain/contract/context";
import { builtInRejections } from "@lockstep/domain/contract/contract";
import { rejectionSentence } from "@lockstep/domain/contract/errors/rejection-sentence";
import { SYSTEM_SCHEMA_ID } from "@lockstep/domain/contract/errors/system-rejections";
import { readPage } from "@lockstep/domain/contract/history-page";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import {
  type EventCursor,
  type EventTime,
  type History,
  type KeptEvent,
  type OwnList,
  type Projection,
  ProjectionHandlers,
  type RejectedCommand,
} from "@lockstep/domain/contract/projection";
import type { Protocol } from "@lockstep/domain/contract/protocol";
import {
  type Decoder,
  type Message,
  rejectionsProtocol,
  rejectionsService,
} from "@lockstep/domain/contract/rejections-messages";
import { kebab } from "@lockstep/domain/contract/wire/schema/names";
import { clusterRejections } from "@lockstep/gateway/requests/cluster-rejections";
import type { Unit, WordingUnit } from "../../node/notation/unit.ts";
import { type NumberOfId, type StoredRejection, storedRejectionsOf } from "./stored-rejections.ts";

export function rejectionsProjection(
  protocols: readonly Protocol[],
  units: readonly (Unit | WordingUnit)[] = [],
): Projection {
  return {
    name: "rejections",
    version: 1,
    protocol: rejectionsProtocol,
    open(history) {
      const unit = units.find((each): each is Unit => "numberOfClientId" in each);
      const rows = new Rejections(history, protocols, (id) => unit?.numberOfClientId!(id) ?? id);
      return {
        service: rejectionsService(rows),
        handlers: [],
        onRejected: (command, at) => rows.add(command, at),
      };
    },
  };
}

/** What a query asks for; undefined stands for any. */
interface Filter {
  readonly principalId?: number | undefined;
  readonly accountId?: number | undefined;
  /** A result of `NumberOfId`. */
  readonly clientId?: string | undefined;
}

const BLOCK_POSITIONS = 128;
const HASH_OFFSET = 8;
/**
 * Lists that the client ids share. Most ids occur once, and a list for each makes a flood cost three times as much. A look-up
 * passes over the other entries of its list without reading their rows.
 */
const CLIENT_ID_LISTS = 16_384;

class Rejections extends ProjectionHandlers {
  readonly #history: History;
  readonly #protocols: ReadonlyMap<number, Protocol>;
  readonly #numberOf: NumberOfId;
  readonly #blocks: OwnList;
  readonly #index: OwnList;
  readonly #stored = rejectionsProtocol.named("StoredRejection")!;
  readonly #row = new MessageBuffer();
  /** An entry of the index: an empty message header, and then the hash of its filter. */
  readonly #entry = new MessageBuffer();

  constructor(history: History, protocols: readonly Protocol[], numberOf: NumberOfId) {
    super();
    this.#history = history;
    this.#protocols = new Map(protocols.map((protocol) => [protocol.contract.schemaId, protocol]));
    this.#numberOf = numberOf;
    this.#blocks = history.list("rejections");
    this.#index = history.list("rejections-by");
    this.#entry.claim(HASH_OFFSET + 8);
  }

  add(command: RejectedCommand, { position, timeUs }: EventTime): void {
    for (const [step, rejection] of storedRejectionsOf(command, this.#protocols, this.#numberOf).entries()) {
      const at = { position, step, timeUs };
      this.#row.words.fill(0); // Padding must not depend on the row before, or nodes would store different bytes.
      this.#stored.encode(rejection, this.#row);
      this.#blocks.append(blockOf(position), this.#row, at);
      const { accountId, clientIds } = rejection;
      for (const principalId of [undefined, rejection.principalId]) {
        this.#addToIndex({ principalId }, at);
        if (accountId !== undefined) this.#addToIndex({ principalId, accountId }, at);
        for (const clientId of new Set(clientIds.map(({ text }) => this.#numberOf(text)))) {
          this.#addToIndex({ principalId, clientId }, at);
        }
      }
    }
  }

  #addToIndex(filter: Filter, at: EventTime): void {
    const hash = hashOf(filter);
    this.#entry.view.setFloat64(HASH_OFFSET, hash, true);
    this.#index.append(listOf(filter, hash), this.#entry, at);
  }

  onRejections(query: Decoder<"Rejections">, context: Context): void {
    const asked = query.hasPrincipalId ? query.principalId : undefined;
    const isOperator = (context.roles & Role.Operator) !== 0;
    // Principal 0 is nobody: gateways send commands under it for many people.
    if (
      !isOperator &&
      (context.principalId === 0 || (asked ?? context.principalId) !== context.principalId)
    ) {
      return context.reject(builtInRejections.Forbidden.code);
    }
    const givenId = query.clientId.trim();
    const filter = {
      principalId: isOperator ? asked : context.principalId,
      accountId: query.hasAccountId ? query.accountId : undefined,
      clientId: givenId === "" ? undefined : this.#numberOf(givenId),
    };
    const hash = hashOf(filter);
    const rowAt = this.#rowReader();
    const rows = new Map<KeptEvent, StoredRejection>();
    const isWanted = (entry: KeptEvent): boolean => {
      const row = entry.view.getFloat64(entry.offset + HASH_OFFSET, true) === hash ? rowAt(entry) : undefined;
      if (row !== undefined && this.#matches(row, filter)) rows.set(entry, row);
      return rows.has(entry);
    };
    const page = readPage(this.#history, this.#index, listOf(filter, hash), query, context, isWanted);
    if (page === undefined) return;
    const list: Message<"RejectionList"> = {
      cursor: page.cursor,
      completeSinceUs: this.#history.completeSinceUs || undefined,
      rejections: page.events.map((entry) => this.#listed(rows.get(entry)!, entry, givenId)),
    };
    rejectionsProtocol.named("RejectionList")!.encode(list, context.replies);
  }

  /** Makes a reader that keeps its last block. Retention may have removed a row before its entry; `completeSinceUs` covers that. */
  #rowReader(): (at: EventCursor) => StoredRejection | undefined {
    let block: { readonly key: number; readonly rows: readonly KeptEvent[] } | undefined;
    return ({ position, step }) => {
      const key = blockOf(position);
      if (block?.key !== key) block = { key, rows: [...this.#blocks.oldest(key)] };
      const row = block.rows.find((each) => each.position === position && each.step === step);
      return row && (this.#stored.decode(row.view, row.offset) as StoredRejection);
    };
  }

  #matches(row: StoredRejection, { principalId, accountId, clientId }: Filter): boolean {
    return (
      (principalId === undefined || row.principalId === principalId) &&
      (accountId === undefined || row.accountId === accountId) &&
      (clientId === undefined || row.clientIds.some(({ text }) => this.#numberOf(text) === clientId))
    );
  }

  /** @param givenId the query's client id, which the row shows: a cancel has only the number that stands for a text */
  #listed(
    row: StoredRejection,
    { timeUs, position }: EventTime,
    givenId: string,
  ): Message<"RejectionList">["rejections"][number] {
    const {
      commandSchemaId: schemaId,
      commandTemplateId: templateId,
      rejectedBy,
      code,
      clientIds,
      ...kept
    } = row;
    const protocol = this.#protocols.get(schemaId);
    // Only `at` also knows the earlier forms of a message, and it reads no more than the header.
    const name = protocol?.at(new DataView(Uint16Array.of(0, templateId, schemaId, 0).buffer), 0)?.name;
    const ofService = this.#protocols.get(rejectedBy)?.rejection(code);
    const { label = `REJECTION_${code}`, detail = "This build no longer has the rejection's sentence." } =
      rejectedBy === SYSTEM_SCHEMA_ID
        ? clusterRejections[code]
        : { label: ofService?.label, detail: ofService?.doc };
    return {
      ...kept,
      timeUs,
      position,
      clientId: givenId || (clientIds.at(0)?.text ?? ""),
      command: `${protocol?.contract.name ?? schemaId}.${name === undefined ? templateId : kebab(name)}`,
      code: label,
      detail: rejectionSentence(detail, kept.value),
    };
  }
}

const blockOf = (position: number): number => Math.floor(position / BLOCK_POSITIONS);

function listOf({ clientId }: Filter, hash: number): number {
  return clientId === undefined ? CLIENT_ID_LISTS + hash : Math.floor(hash / 2 ** 32) % CLIENT_ID_LISTS;
}

/** Hashes to 52 bits. A client id is more selective than an account, so a query with both reads the list of the id. */
function hashOf({ principalId, accountId, clientId }: Filter): number {
  const text = `${principalId ?? ""}${clientId === undefined ? `a${accountId ?? ""}` : `c${clientId}`}`;
  let [low, high] = [0x811c9dc5 | 0, 0x1b873593];
  for (let at = 0; at < text.length; at++) {
    low = Math.imul(low ^ text.charCodeAt(at), 0x01000193);
    high = Math.imul(high ^ text.charCodeAt(at), 0x9e3779b1);
    high ^= high >>> 15;
  }
  return (high >>> 12) * 2 ** 32 + (low >>> 0);
}
