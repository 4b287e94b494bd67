// Functions for the tests of WorkerPool.
export const double = (value) => value * 2;
export const fail = () => Promise.reject(new RangeError("too large"));
export const exit = () => process.exit(3);
export const wait = () => new Promise(() => {});
