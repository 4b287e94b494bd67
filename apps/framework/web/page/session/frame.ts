/** Nothing is drawn until then, so that messages can be processed. */
let restUntilMs = 0;

/**
 * Wraps a drawing function so that it runs at most once per frame, and not while the page is hidden, when
 * the browser gives no frames. On a slow machine, half of the time remains for incoming messages.
 *
 * @param pauseMs least time between two drawings, for content that needs fewer updates
 */
export function oncePerFrame(draw: () => void, pauseMs: number = 0): () => void {
  let isAsked = false;
  let drawnAtMs = -Infinity;
  const drawNow = (begunMs: number): void => {
    isAsked = false;
    drawnAtMs = begunMs;
    draw();
    // Runs after the frame was painted.
    setTimeout(() => {
      const nowMs = performance.now();
      restUntilMs = nowMs + (nowMs - begunMs);
    });
  };
  return () => {
    if (isAsked) return;
    isAsked = true;
    const restMs = Math.max(restUntilMs, drawnAtMs + pauseMs) - performance.now();
    if (restMs > 0) setTimeout(() => requestAnimationFrame(drawNow), restMs);
    else requestAnimationFrame(drawNow);
  };
}
