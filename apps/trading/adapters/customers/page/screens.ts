import { addFeature } from "@lockstep/web/page/shell/features.ts";

/** One part has both screens, because the first load has to name the files of each part. */
const load = () => import("./customers-part.ts");

addFeature({
  name: "customers",
  title: "Exchange",
  customerRoles: ["trader", "marketMaker"],
  screens: [
    {
      name: "wallet",
      title: "Wallet",
      order: 15,
      isForNewUsers: true,
      load: async () => (await load()).WalletScreen,
    },
    {
      name: "back-office",
      title: "Customer funds",
      order: 16,
      roles: ["operator"],
      load: async () => (await load()).OfficeScreen,
    },
  ],
});
