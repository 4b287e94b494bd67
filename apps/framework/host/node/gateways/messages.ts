import type { ClusterStatus } from "@lockstep/domain/contract/cluster-port";
import type { SignatureVerdict } from "@lockstep/gateway/access/replay-guard";
import type { DevelopmentKey } from "@lockstep/gateway/access/authenticator";
import type { GatewayCounts } from "@lockstep/gateway/metrics/metrics";
import type { NodeOptions } from "../options/options.ts";

/** Settings of a node's gateway processes. */
export interface GatewaySettings extends Pick<
  NodeOptions,
  | "host"
  | "port"
  | "data"
  | "forward"
  | "trustProxy"
  | "rateLimit"
  | "production"
  | "publicUrl"
  | "logLevel"
  | "logFile"
> {
  /** Addresses of the native protocol, the node's own first. */
  readonly endpoints: readonly string[];
  /** File with the secret for the native protocol. */
  readonly secretPath: string;
  /** Port of the node's own gateway on the loopback address. */
  readonly nodePort: number;
  /** Shows the node that a gateway process passed a request on. */
  readonly passKey: string;
  readonly hasHistory: boolean;
  readonly developmentKeys: readonly DevelopmentKey[];
  readonly corsOrigins: readonly string[];
}

/** Message from the node, for all its gateway processes. */
export type ToGateways =
  | { readonly kind: "open"; readonly settings: GatewaySettings; readonly status: ClusterStatus }
  | { readonly kind: "status"; readonly status: ClusterStatus }
  /** The client of a WebSocket that was passed on from this port of the loopback address has proven its key. */
  | { readonly kind: "login"; readonly port: number; readonly principalId: number }
  | { readonly kind: "reopen log" }
  | { readonly kind: "stop accepting" }
  | { readonly kind: "stop" };

/** Question to the port's guard. */
export interface GuardQuestion {
  readonly id: number;
  readonly kind: "request" | "signature";
  /** The caller, or the signature. */
  readonly text: string;
  /** Principal of a signature. */
  readonly principalId: number;
}

export interface GuardAnswer {
  readonly id: number;
  readonly answer: number | SignatureVerdict;
}

export interface GuardQuestions {
  readonly kind: "ask";
  readonly questions: readonly GuardQuestion[];
}

export interface GuardAnswers {
  readonly kind: "answers";
  readonly answers: readonly GuardAnswer[];
}

/** Error of a start, without its class. */
export interface StartFailure {
  readonly code: string | undefined;
  readonly message: string;
}

/** Message from a gateway process to its keeper. */
export type FromGateway =
  | GuardQuestions
  /** The process has loaded its code, and takes messages. */
  | { readonly kind: "loaded" }
  | { readonly kind: "listening"; readonly url: string }
  | { readonly kind: "failed"; readonly failure: StartFailure }
  /** Counts for `/metrics` since the process started. They also show that it runs. */
  | { readonly kind: "counts"; readonly counts: GatewayCounts };

/** Message from the node to the keeper. */
export type ToKeeper = ToGateways | GuardQuestions | { readonly kind: "count"; readonly id: number };

/** Message from the keeper to the node. */
export type FromKeeper =
  | GuardAnswers
  | Extract<FromGateway, { readonly kind: "listening" | "failed" }>
  | { readonly kind: "counts"; readonly id: number; readonly counts: readonly GatewayCounts[] }
  /** The process has sent nothing for this time, and is killed. */
  | { readonly kind: "hung"; readonly pid: number | undefined; readonly seconds: number }
  | { readonly kind: "ended"; readonly pid: number | undefined; readonly how: string };

export interface KeeperData {
  /** Number of gateway processes. */
  readonly count: number;
  /** Compiled module that exports the `application`. */
  readonly application: string;
}
