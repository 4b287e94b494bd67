// Features by the version that switches them on in the log: `context.version >= FEATURE`.

/** A partition copies more than 255 assets. */
export const MANY_ASSETS = 2;
