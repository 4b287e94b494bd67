import { buildPage, PageBuildError } from "./page-build.ts";

/** Builds the page, for `npm start` and `npm run build`. */
try {
  await buildPage();
} catch (error) {
  if (!(error instanceof PageBuildError)) throw error;
  console.error(error.message);
  process.exitCode = 1;
}
