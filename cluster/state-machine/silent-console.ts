const methods = Object.entries(console).filter(([, member]) => typeof member === "function");

/** Stands in for `console` during a replay: the handlers have printed their lines before. */
export const silentConsole: Console = {
  ...console,
  ...Object.fromEntries(methods.map(([name]) => [name, () => {}])),
};
