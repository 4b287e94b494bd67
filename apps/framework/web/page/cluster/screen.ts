import type { Screen } from "../shell/features.ts";

export const clusterScreen: Screen = {
  name: "cluster",
  title: "Cluster",
  order: 30,
  isInternal: true,
  load: () => import("./cluster-screen.tsx").then((module) => module.ClusterScreen),
};
