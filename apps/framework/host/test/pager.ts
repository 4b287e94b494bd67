import { defineService, EffectFailed, EffectPostponed, EffectUnknown, table, u53, utf8 } from "../service.ts";

/** @param policy replaces options of the effect */
export const pagerWith = (policy: { timeoutMs?: number; attemptsMax?: number }) =>
  defineService({
    name: "pager",
    doc: "Posts texts to a server, which the command names.",
    module: import.meta.url,
    state: { pages: table(u53("id of the page"), { outcomes: utf8(400, "all outcomes so far") }) },
    rejections: { Empty: "the text is empty" },
    events: { Paged: { fields: { reference: utf8(64, "id at the server") } } },
    commands: {
      Page: {
        fields: {
          url: utf8(100, "of the server"),
          text: utf8(160, "message"),
          line: utf8(20, "orders pages"),
        },
        reply: { pageId: u53("id of the page") },
        handle(fields, { state, nextId, start, reject }) {
          const pageId = nextId();
          state.pages.set(pageId, {});
          start("Post", { ...fields, pageId });
          return fields.text === "" ? reject("Empty") : { pageId };
        },
      },
    },
    queries: {
      Status: {
        fields: { pageId: u53("id of the page") },
        reply: { outcomes: utf8(400, "all outcomes so far"), pages: u53("number of all pages") },
        handle: ({ pageId }, { state }) => ({
          outcomes: state.pages.get(pageId)?.outcomes ?? "",
          pages: state.pages.size,
        }),
      },
    },
    effects: {
      Post: {
        fields: {
          pageId: u53("id of the page"),
          url: utf8(100, "of the server"),
          text: utf8(160, "message"),
          line: utf8(20, "orders pages"),
        },
        result: { reference: utf8(64, "id at the server") },
        orderBy: "line",
        queueMax: 4,
        attemptsMax: 3,
        backoffMs: 5,
        concurrency: 2,
        ...policy,
        async run({ url, text }, { idempotencyKey, signal }) {
          const response = await fetch(url, {
            method: "POST",
            headers: { "idempotency-key": idempotencyKey },
            body: text,
            signal,
          });
          const reference = await response.text();
          if (response.status === 400) throw new EffectFailed(reference);
          if (response.status === 409) throw new EffectUnknown(reference);
          if (response.status === 429) {
            throw new EffectPostponed("limit", { delayMs: Number(reference), holdsAll: true });
          }
          if (!response.ok) throw new Error(`status ${response.status}`);
          return { reference };
        },
        handle(outcome, { state, publish }) {
          const detail =
            outcome.status === "succeeded" ? outcome.result.reference : outcome.reason.slice(0, 80);
          state.pages.get(outcome.fields.pageId)!.outcomes += `${outcome.status}: ${detail};`;
          if (outcome.status === "succeeded") publish("Paged", outcome.result);
        },
      },
    },
  });

export const application = pagerWith({});
