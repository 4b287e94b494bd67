import { ANONYMOUS, type GatewayPlugin } from "lockstep";

interface OpenRoom {
  readonly roomId: number;
  readonly goal: number;
  readonly freeSeats: number;
}

/** A short game for two. */
const NEW_ROOM = { seatCount: 2, goal: 50, turnSeconds: 30 };

/** Adds a page with the rooms that wait for players, and a route that takes the first free seat. */
export const lobbyPage: GatewayPlugin = async (app) => {
  const { cluster } = app;

  app.get("/lobby", { config: { access: "public" } }, async (_request, reply) => {
    const { body } = await cluster.query(ANONYMOUS, "lobby.rooms");
    reply.header("content-security-policy", "default-src 'none'; style-src 'unsafe-inline'");
    return reply.type("text/html; charset=utf-8").send(page(body.rooms as OpenRoom[]));
  });

  app.post("/lobby/play", { config: { access: "caller" } }, async ({ principal }) => {
    const { body } = await cluster.query(principal, "lobby.rooms");
    const [room] = body.rooms as OpenRoom[];
    const { body: seat } =
      room === undefined
        ? await cluster.send(principal, "lobby.open-room", NEW_ROOM)
        : await cluster.send(principal, "lobby.join-room", { roomId: room.roomId });
    return seat;
  });
};

function page(rooms: readonly OpenRoom[]): string {
  const rows = rooms.map(
    ({ roomId, goal, freeSeats }) => `<tr><td>${roomId}<td>${goal} points<td>${freeSeats} free`,
  );
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta http-equiv="refresh" content="2">
<title>Lobby</title>
<style>body { font: 1.2rem sans-serif; margin: 3rem } td { padding-right: 2rem }</style>
<h1>Rooms that wait for players</h1>
<table>
${rows.join("\n")}
</table>
</html>
`;
}
