import { type Api, HttpClient } from "@lockstep/gateway/client";
import { computed, type ReadonlySignal } from "@preact/signals";
import { clientOptions } from "./session.ts";

/** Client for routes without a contract, such as past states. The first load needs none, so it has a module of its own. */
export const http: ReadonlySignal<HttpClient<Api> | undefined> = computed(
  () => clientOptions.value && new HttpClient<Api>(clientOptions.value),
);
