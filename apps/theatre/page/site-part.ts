// What every screen needs, such as the site's brand, comes in one part after the first load, which has to name the files of each part.
export { DemoFooter } from "./demo/demo-footer.tsx";
export { forgetDoorAtSignOut } from "./tickets/door-storage.ts";
export { followBrand } from "./venue-brand.ts";
export { describeMailEffect } from "./mail-effects.ts";
export * from "./screen-loaders.ts";
