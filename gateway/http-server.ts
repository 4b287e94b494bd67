import { createRequire } from "node:module";
import Fastify, {
  type FastifyBaseLogger,
  type FastifyInstance,
  type FastifyReply,
  type FastifyRequest,
  type FastifyServerOptions,
  LogController,
} from "fastify";
import { acceptJson } from "./http/json-body.ts";
import { toProblem } from "./requests/to-problem.ts";
import type { GatewayLimits } from "./limits.ts";
import { answerErrorsWithProblems, answerMalformedHttp, sendUnrouted } from "./http/problem-answers.ts";
import { requestIdOf } from "./telemetry/request-id.ts";

declare module "fastify" {
  interface FastifyRequest {
    /** Body as received, which a signature covers; `undefined` when there is none. */
    rawBody: Uint8Array | undefined;
  }
}

export interface HttpServerOptions {
  readonly limits: GatewayLimits;
  readonly logger: FastifyBaseLogger;
  /** Addresses and networks of proxies whose `X-Forwarded-For` is trusted. */
  readonly trustProxy: readonly string[];
}

/** Creates a Fastify server that takes JSON and answers errors with problems. */
export function createHttpServer({ limits, logger, trustProxy }: HttpServerOptions): FastifyInstance {
  const app: FastifyInstance = Fastify({
    loggerInstance: logger,
    // Only a request with an id gets a logger of its own, which costs more than finding its route.
    childLoggerFactory: (parent, _bindings, _options, message) => {
      const requestId = requestIdOf(message);
      return requestId === undefined ? parent : parent.child({ requestId });
    },
    logController: new LogController({ disableRequestLogging: true }),
    bodyLimit: limits.bodyBytesMax,
    pluginTimeout: 0, // By default a node ends when a busy machine takes more than 10 s to start its plugins.
    schemaController: { compilersFactory },
    ajv: {
      // No value is silently corrected. The schemas are made from contracts: to check them takes longer than to use
      // them.
      customOptions: { removeAdditional: false, coerceTypes: false, validateSchema: false },
    },
    requestTimeout: limits.requestArrivalMs,
    http: {
      headersTimeout: limits.requestArrivalMs,
      connectionsCheckingInterval: limits.requestArrivalMs / 6,
    },
    return503OnClosing: false, // graceful-close.ts answers with a code instead.
    trustProxy: trustProxy.length === 0 ? false : [...trustProxy],
    forceCloseConnections: "idle",
    clientErrorHandler: answerMalformedHttp,
    // No hook runs for these, such as a malformed URL.
    frameworkErrors: (error, request: FastifyRequest, reply: FastifyReply): void =>
      app.observer.observe(request, reply, () =>
        sendUnrouted(app, request, reply, toProblem(error, request.log)),
      ),
  });
  app.decorateRequest("rawBody", undefined);
  acceptJson(app);
  answerErrorsWithProblems(app);
  return app;
}

/**
 * Loads each of Fastify's schema compilers only when a route needs it. Contracts check and write their own messages, and the
 * compilers are a tenth of the code that a node would load.
 */
const compilersFactory = {
  buildValidator: (...given: readonly unknown[]) =>
    lazyValidators(() => ofFastify("@fastify/ajv-compiler")(...given) as ValidatorCompiler),
  buildSerializer: (...given: readonly unknown[]) =>
    ofFastify("@fastify/fast-json-stringify-compiler")(...given),
} as unknown as NonNullable<NonNullable<FastifyServerOptions["schemaController"]>["compilersFactory"]>;

type Validator = ((...given: readonly unknown[]) => unknown) & { errors?: unknown };
type ValidatorCompiler = (route: unknown) => Validator;

/** Compiles the schema of a route at its first request. */
function lazyValidators(makeCompiler: () => ValidatorCompiler): ValidatorCompiler {
  let compile: ValidatorCompiler | undefined;
  return (route) => {
    let compiled: Validator | undefined;
    const validate: Validator = (...given) => {
      compiled ??= (compile ??= makeCompiler())(route);
      const result = compiled(...given);
      validate.errors = compiled.errors;
      return result;
    };
    return validate;
  };
}

type Compiler = (...given: readonly unknown[]) => unknown;

/** Loads the compiler that Fastify itself would load. */
function ofFastify(name: string): Compiler {
  const here = createRequire(import.meta.url);
  const select = createRequire(here.resolve("fastify"))(name) as () => Compiler;
  return select();
}
