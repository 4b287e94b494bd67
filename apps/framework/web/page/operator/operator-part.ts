export { EffectsScreen } from "./effects-screen.tsx";
export { KeysScreen } from "./keys-screen.tsx";
export { RejectionsScreen } from "../rejections/rejections-screen.tsx";
