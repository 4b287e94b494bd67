import { allAccounts } from "@lockstep/gateway/client/units/all-rows";
import { GATEWAY } from "@lockstep/gateway/access/browser-sessions";
import { isLoopback } from "@lockstep/gateway/http/loopback";
import type {} from "@lockstep/host/features/sign-in/sign-up"; // app.signInPolicy
import type {} from "@lockstep/host/node-features"; // app.effects
import type {} from "@lockstep/host/node/node-plugin"; // app.nodeOptions
import type { FastifyInstance } from "fastify";
import type { GatewayPlugin } from "@lockstep/host/index";
import { simulatedAddresses, simulatedProvider } from "../demo/simulated-provider.ts";
import { customersExtension } from "../service/extension.ts";
import { bankRoutes } from "./bank-routes.ts";
import { paymentFileRoutes } from "./payment-file-route.ts";
import { checkFresh, INACTIVE, Requests, unless } from "./requests.ts";
import { verificationRoute } from "./verification-route.ts";
import { walletRoutes } from "./wallet-routes.ts";

export const customersPlugin: GatewayPlugin = async (app) => {
  const { demo, production, host, signUp = false } = app.nodeOptions;
  // The demo lets anybody sign up and make money, so it is for this machine alone.
  const mayBeDemo = demo && !production && isLoopback(host);
  if (demo && !production) app.effects.provideDefault(simulatedAddresses(app));
  app.effects.provideDefault(await customersExtension.effects!());
  followSignIns(app, () => signUp || (mayBeDemo && app.simulators.mayRun));
  walletRoutes(app);
  bankRoutes(app);
  paymentFileRoutes(app);
  verificationRoute(app);
  await simulatedProvider(app, mayBeDemo);
};

function followSignIns(
  { cluster, browserSessions, signInPolicy }: FastifyInstance,
  isSignUpOpen: () => boolean,
): void {
  if (browserSessions === undefined || signInPolicy === undefined) return;
  signInPolicy.isSignUpOpen = isSignUpOpen;

  browserSessions.onSignIn(async ({ principalId, name, kind, identity }, request) => {
    const signIn = {
      principalId,
      name,
      mail: kind === "mail" ? identity : "",
      method: kind,
      network: networkOf(request.ip),
    };
    await unless(INACTIVE, new Requests(cluster, GATEWAY).send("customers.note-sign-in", signIn));
  });

  // Otherwise a stolen session could add a passkey, and confirm anything with it.
  signInPolicy.beforeNewPasskey = async (request) => {
    const own = new Requests(cluster, request.principal);
    for (const { accountId } of await allAccounts((page) => own.ask("accounts.my-accounts", page))) {
      const customer = await unless(
        [...INACTIVE, "NOT_ENROLLED"],
        own.ask("customers.customer", { accountId }),
      );
      if (customer !== undefined) return checkFresh(request);
    }
  };
}

/** The log keeps everything, so it gets enough to notice another place, and not the address itself. */
function networkOf(ip: string): string {
  const version4 = /^(?:::ffff:)?((?:\d{1,3}\.){3})\d{1,3}$/.exec(ip)?.[1];
  if (version4 !== undefined) return `${version4}0/24`;
  return `${/^(?:[\da-f]{1,4}(?::[\da-f]{1,4}){0,2})?/i.exec(ip)![0]}::/48`;
}
