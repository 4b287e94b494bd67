import * as codec from "../../contract/runtime.ts";
import { statementContract } from "./statement-contract.ts";

interface Statement extends codec.ContractOf<typeof statementContract> {}
const messages: codec.ContractMessages<Statement> = new codec.ContractMessages(statementContract);

/** A message as a plain object: `Message<"Statement">`. */
export type Message<Name extends codec.NameOf<Statement>> = codec.MessageOf<Statement, Name>;
export type Decoder<Name extends codec.NameOf<Statement>> = codec.DecoderOf<Statement, Name>;
export type Encoder<Name extends codec.NameOf<Statement>> = codec.EncoderOf<Statement, Name>;
export const decoders: codec.DecodersOf<Statement> = messages.decoders();
export const encoders: codec.EncodersOf<Statement> = messages.encoders();
export const RejectionCode: codec.RejectionCodesOf<Statement> = messages.rejectionCodes();

export const { StatementReason }: codec.NumbersOf<Statement> = messages.numbers();
export type StatementReason = codec.EnumOf<Statement, "StatementReason">;

export interface StatementMessages extends codec.MessagesOf<Statement> {}
export const statementCodecs: codec.Codecs<StatementMessages> = messages.codecs();

export interface StatementHandlers extends codec.HandlersOf<Statement> {}
export const statementService: codec.ServiceMaker<StatementHandlers> = codec.serviceMaker(messages);
