import type { Screen } from "../shell/features.ts";

/** One part has all these screens, because the first load has to name the files of each part. */
const load = () => import("./operator-part.ts");

export const rejectionsScreen: Screen = {
  name: "rejections",
  title: "Rejections",
  order: 84,
  isUnlisted: true,
  roles: ["operator"],
  load: async () => (await load()).RejectionsScreen,
};

export const effectsScreen: Screen = {
  name: "effects",
  title: "Effects",
  order: 85,
  roles: ["operator"],
  load: async () => (await load()).EffectsScreen,
};

export const keysScreen: Screen = {
  name: "keys",
  title: "Keys",
  order: 90,
  roles: ["operator"],
  load: async () => (await load()).KeysScreen,
};
