import type { Screen } from "../shell/features.ts";

export const effectsScreen: Screen = {
  name: "effects",
  title: "Effects",
  order: 85,
  roles: ["operator"],
  load: async () => (await import("./effects-screen.tsx")).EffectsScreen,
};
