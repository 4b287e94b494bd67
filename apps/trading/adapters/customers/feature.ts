import { fromHome } from "@lockstep/host/node/options/home-path";
import type {} from "@lockstep/host/node/options/options";
import { defineFeature, type EffectCall, type Feature } from "@lockstep/host/index";
import { customersApiGroups } from "./api-groups.ts";
import { customersExtension } from "./service/extension.ts";

declare module "@lockstep/host/node/options/options" {
  interface NodeOptions {
    readonly signUp?: boolean | undefined;
    /** File with the secret that signs the verification provider's callbacks. */
    readonly verificationSecretFile?: string | undefined;
  }
}

// The plugin provides these functions as defaults, so that an application can bring its own.
const { effects: _defaults, ...extension } = customersExtension;

/** Sign-up, a wallet and a back office for the exchange (docs/exchange/customers.md). */
export const customers: typeof customersExtension = {
  ...extension,
  needs: ["trading", "access", "email"],
  needsOneLog: true, // A block must stop a customer's orders in all markets at once.
  screens: "customers",
  apiGroups: customersApiGroups,
  options: [
    {
      flags: "--sign-up",
      help: "let visitors create an account; a local demo always does",
      shared: "presence",
    },
    {
      flags: "--verification-secret-file <path>",
      help: "file with the secret that signs the verification provider's callbacks; or set LOCKSTEP_VERIFICATION_SECRET",
      parse: fromHome,
    },
  ],
  plugins: async () => [(await import("./routes/customers-plugin.ts")).customersPlugin],
  demo: { fill: async (data) => (await import("./demo/demo.ts")).fill(data) },
};

/** Connects the provider that makes deposit addresses. Like every effect's function, `create` may run more than once. */
export function depositAddresses(
  create: (
    wallet: { readonly accountId: number; readonly assetCode: string },
    call: EffectCall,
  ) => Promise<string>,
): Feature<unknown, never> {
  const run = async (...given: Parameters<typeof create>): Promise<object> => ({
    address: await create(...given),
  });
  return defineFeature({
    name: "deposit-addresses",
    needs: ["customers"],
    effects: async () => ({
      contract: extension.protocols[0]!.contract,
      functions: { CreateAddress: { run } },
    }),
  });
}
