import * as codec from "../contract/runtime.ts";
import { partitionsContract } from "./partitions-contract.ts";

interface Partitions extends codec.ContractOf<typeof partitionsContract> {}
const messages: codec.ContractMessages<Partitions> = new codec.ContractMessages(partitionsContract);

/** A message as a plain object: `Message<"FoundPartition">`. */
export type Message<Name extends codec.NameOf<Partitions>> = codec.MessageOf<Partitions, Name>;
export type Decoder<Name extends codec.NameOf<Partitions>> = codec.DecoderOf<Partitions, Name>;
export type Encoder<Name extends codec.NameOf<Partitions>> = codec.EncoderOf<Partitions, Name>;
export const decoders: codec.DecodersOf<Partitions> = messages.decoders();
export const encoders: codec.EncodersOf<Partitions> = messages.encoders();
export const RejectionCode: codec.RejectionCodesOf<Partitions> = messages.rejectionCodes();

export const { TransferStatus }: codec.NumbersOf<Partitions> = messages.numbers();
export type TransferStatus = codec.EnumOf<Partitions, "TransferStatus">;

export interface PartitionsMessages extends codec.MessagesOf<Partitions> {}
export const partitionsCodecs: codec.Codecs<PartitionsMessages> = messages.codecs();

export interface PartitionsHandlers extends codec.HandlersOf<Partitions> {}
export const partitionsService: codec.ServiceMaker<PartitionsHandlers> = codec.serviceMaker(messages);

/** Speaks to the service through a session: a method for each command and query. */
export interface PartitionsClient extends codec.Client<PartitionsMessages> {}
export const PartitionsClient: new (channel: codec.ClientChannel) => PartitionsClient =
  codec.typedClient(messages);

/** For services that call this one: requests, and handlers of their outcomes. */
export interface BoundPartitions extends codec.Bound<PartitionsMessages> {}
export interface PartitionsOutcomes extends codec.Outcomes<PartitionsMessages> {}
export const PartitionsBinding: new (caller: codec.Caller) => BoundPartitions =
  codec.serviceBinding(messages);
export const PartitionsOutcomeDecoders: new () => codec.OutcomeDecoders = codec.outcomeDecoders(messages);
export const dispatchPartitionsOutcome: codec.OutcomeDispatcher<PartitionsOutcomes> =
  codec.outcomeDispatcher(messages);
export const validatePartitionsOutcome: codec.OutcomeValidator = codec.outcomeValidator(messages);
