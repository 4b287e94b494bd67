import { type Signal, useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";

const LOOK_MS = 250;

/**
 * The newest time that nodes reported, with the value of this page's monotonic clock at that moment; 0 before the first
 * report.
 */
let reported = { timeUs: 0, atMs: 0 };

/** Takes the newest of the nodes' times: the leader sets the time, and others may be slightly behind. */
export function noteClusterTime(timesUs: readonly number[]): void {
  const timeUs = Math.max(0, ...timesUs);
  if (timeUs > 0) reported = { timeUs, atMs: performance.now() };
}

/**
 * Returns the cluster's time in microseconds since 1970. It decides on deadlines, because this machine's clock may be
 * hours off.
 */
export function clusterNowUs(): number {
  const { timeUs, atMs } = reported;
  return timeUs === 0 ? Date.now() * 1_000 : timeUs + (performance.now() - atMs) * 1_000;
}

/** Returns the cluster's time to a component with a countdown, and redraws the component as time passes. */
export function useClusterNow(): number {
  const nowUs: Signal<number> = useSignal(clusterNowUs());
  useEffect(() => {
    const timer = setInterval(() => (nowUs.value = clusterNowUs()), LOOK_MS);
    return () => clearInterval(timer);
  }, []);
  return nowUs.value;
}
