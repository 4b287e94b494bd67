/** Creates a promise with the functions that settle it. It needs no reader. */
export function settledFromOutside(): {
  readonly promise: Promise<void>;
  readonly resolve: () => void;
  readonly reject: (error: Error) => void;
} {
  let resolve!: () => void;
  let reject!: (error: Error) => void;
  const promise = new Promise<void>((onResolved, onRejected) => {
    resolve = onResolved;
    reject = onRejected;
  });
  promise.catch(() => undefined); // Errors are reported elsewhere, too.
  return { promise, resolve, reject };
}
