import { addFeature } from "./shell/features.ts";

// Generated forms, for an application that has extensions.
addFeature({
  name: "extensions",
  screens: [
    {
      name: "extensions",
      title: "Extensions",
      order: 95,
      roles: ["operator"],
      isForStaff: true,
      load: async () => (await import("./contract/contract-screen.tsx")).loadContractScreen(),
    },
  ],
});
