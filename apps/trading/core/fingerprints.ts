export const fingerprints: Readonly<Record<string, string>> = {};
