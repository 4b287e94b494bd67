import { exchangeNode } from "../bench/cluster-processes.ts";
import { headers, type Requests } from "../bench/http-target.ts";
import type { DatabaseLoad } from "../bench/postgres/postgres-comparison.ts";
import type { Route } from "../bench/route-load.ts";
import {
  accountOf,
  HOLD_US,
  openShow,
  PARTY_MAX,
  ROWS_PER_SECTION,
  SEATS_PER_ROW,
  SHOW_ID,
} from "./arena.ts";
import { openConference, PASS } from "./conference.ts";

const HOLD_PATH = "/v1/ticketing/hold-best-available";
const RELEASE_PATH = "/v1/ticketing/release-hold";
const SECTIONS = 20;
/** A run may end between a hold and its release, so each run has customers of its own. One without an answer is repeated. */
const RUNS_MAX = 128;

/** Each connection holds the best two seats and releases them, so the show never sells out. */
export const holdsRoute: Route = {
  node: exchangeNode,
  path: HOLD_PATH,
  async prepare(cluster, connections) {
    await openShow(cluster.client(), { sections: SECTIONS, customers: RUNS_MAX * connections });
    return holdAndRelease();
  },
};

/** The same with a pass, which takes a place on each of two days. */
export const passesRoute: Route = {
  node: exchangeNode,
  path: "/v1/ticketing/hold-products",
  async prepare(cluster, connections) {
    await openConference(cluster.client(), {
      earlyBirds: 100,
      passes: 5_000,
      customers: RUNS_MAX * connections,
    });
    return holdAndRelease({ lines: [{ productNumber: PASS }] });
  },
};

function holdAndRelease(wanted: object = { seatCount: 2 }): Requests {
  let next = 0;
  return () => {
    let holdId: number | undefined;
    return [
      {
        method: "POST",
        headers,
        body: JSON.stringify({ showId: SHOW_ID, accountId: accountOf(next++), ...wanted }),
        onResponse: (_status, body) => void ({ holdId } = JSON.parse(body) as { holdId?: number }),
      },
      {
        method: "POST",
        path: RELEASE_PATH,
        headers,
        setupRequest: (request) => ({ ...request, body: JSON.stringify({ holdId }) }),
      },
    ];
  };
}

/**
 * A row for each pair of seats, best first, which spares PostgreSQL the search for neighbours. With `skip locked`, no buyer waits for
 * another. `hold` has no index, so that updates stay in their page. Nothing records a hold once it has ended.
 */
const SCHEMA = `
  create table pair (show int, rank int, hold bigint, primary key (show, rank)) with (fillfactor = 20);
  create table hold (id bigserial primary key, show int, account int, rank int, expires_at timestamptz);
  create index on hold (show, account);
  insert into pair select ${SHOW_ID}, rank from generate_series(1, ${(SECTIONS * ROWS_PER_SECTION * SEATS_PER_ROW) / 2}) rank;

  create function hold_best(wanted_show int, buyer int) returns bigint language plpgsql as $$
  declare
    best int;
    new_hold bigint;
  begin
    if (select 2 * count(*) + 2 from hold where show = wanted_show and account = buyer) > ${PARTY_MAX} then
      raise 'too many seats';
    end if;
    select rank into strict best from pair where show = wanted_show and hold is null order by rank limit 1 for update skip locked;
    insert into hold (show, account, rank, expires_at)
      values (wanted_show, buyer, best, now() + interval '${HOLD_US} microseconds') returning id into new_hold;
    update pair set hold = new_hold where show = wanted_show and rank = best;
    return new_hold;
  end $$`;

export const heldSeats: DatabaseLoad = {
  what: "holding and releasing the best two of a show's 6,000 seats",
  route: holdsRoute,
  schema: SCHEMA,
  sqlRoutes: [
    {
      path: HOLD_PATH,
      fields: ["showId", "accountId"],
      text: 'select hold_best($1, $2)::int as "holdId"',
      isKeyed: false,
    },
    {
      path: RELEASE_PATH,
      fields: ["holdId"],
      text: `with ended as (delete from hold where id = $1 returning show, rank)
        update pair set hold = null from ended where (pair.show, pair.rank) = (ended.show, ended.rank) returning pair.rank`,
      isKeyed: false,
    },
  ],
  requests: () => holdAndRelease(),
  cleanUp: `with ended as (delete from hold returning id)
    update pair set hold = null where hold in (select id from ended)`,
  invariant: "select count(hold) = (select count(*) from hold) as holds from pair",
};
