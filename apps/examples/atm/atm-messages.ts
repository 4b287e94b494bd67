import type { accountContract } from "@lockstep/account/account-contract";
import * as codec from "lockstep/codec";
import { atmContract } from "./atm-contract.ts";

interface Atm extends codec.ContractOf<typeof atmContract> {}
const messages: codec.ContractMessages<Atm> = new codec.ContractMessages(atmContract);

/** A message as a plain object: `Message<"LoadCash">`. */
export type Message<Name extends codec.NameOf<Atm>> = codec.MessageOf<Atm, Name>;
export type Decoder<Name extends codec.NameOf<Atm>> = codec.DecoderOf<Atm, Name>;
export type Encoder<Name extends codec.NameOf<Atm>> = codec.EncoderOf<Atm, Name>;
export const decoders: codec.DecodersOf<Atm> = messages.decoders();
export const encoders: codec.EncodersOf<Atm> = messages.encoders();
export const RejectionCode: codec.RejectionCodesOf<Atm> = messages.rejectionCodes();

export const { State }: codec.NumbersOf<Atm> = messages.numbers();
export type State = codec.EnumOf<Atm, "State">;

export interface AtmMessages extends codec.MessagesOf<Atm> {}
export const atmCodecs: codec.Codecs<AtmMessages> = messages.codecs();

export interface AtmHandlers extends codec.HandlersOf<Atm> {}
export const atmService: codec.ServiceMaker<AtmHandlers> = codec.serviceMaker(messages);

/** Speaks to the service through a session: a method for each command and query. */
export interface AtmClient extends codec.Client<AtmMessages> {}
export const AtmClient: new (channel: codec.ClientChannel) => AtmClient = codec.typedClient(messages);

/** What the cash machines call of the account service, wherever it runs. */
export type AtmAccount = codec.CallsOf<Atm, typeof accountContract>;
