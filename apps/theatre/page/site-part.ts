// What depends on the public site comes in one part after the first load, which has to name the files of each part.
export { DemoFooter } from "./demo/demo-footer.tsx";
export { followBrand } from "./venue-brand.ts";
