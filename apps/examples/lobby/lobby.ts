import {
  bool,
  type CommandContext,
  defineRoles,
  defineService,
  enumeration,
  enumOf,
  type FirstStepsAt,
  group,
  table,
  u16,
  u32,
  u53,
  u8,
} from "lockstep";
import { lobbyPage } from "./lobby-page.ts";

export const Role = defineRoles(["Player"]);

const SECOND_US = 1_000_000;
const ROOMS_MAX = 1_000;
/** Time for which a room waits for players, and for which a finished game stays visible. */
const ROOM_KEPT_US = 600 * SECOND_US;

const roomId = u32("number of the room");
const seat = u8("seat, counted from 1 in the order in which the players came");
const playerId = u32("principal of the player");
const face = u8("number on the die, 1 to 6");
const points = u16("points of the player in the game so far");
const goal = u16("points that win, 10 to 1,000");
const seatCount = u8("number of players, 2 to 6");
const turn = u32("number of the turn in the game, from 1");
const turnPoints = u16("points rolled in this turn and not kept yet");
const endsAtUs = u53("end of the turn", "microseconds since 1970");
const players = group(6, "in the order of their seats", { playerId, points });

const enums = {
  Phase: enumeration("u8", { Waiting: [0, "for players"], Playing: 1, Over: [2, "a player has won"] }),
  TurnEnd: enumeration("u8", {
    Kept: [0, "the points are the player's"],
    Lost: [1, "a one was rolled"],
    TooSlow: [2, "the clock ran out"],
  }),
};
export const { values: Phase } = enums.Phase;
export const { values: TurnEnd } = enums.TurnEnd;
type TurnEnd = (typeof TurnEnd)[keyof typeof TurnEnd];

const state = {
  lastRoomId: u32("number of the newest room"),
  rooms: table(roomId, {
    seatCount,
    goal,
    turnUs: u53("time to think", "microseconds"),
    turn,
    endsAtUs,
    turnPoints,
    winnerSeat: u8("seat of the winner; 0 until there is one"),
    missedTurns: u8("consecutive turns that ended by timeout"),
    players,
  }),
};

const inRoom = { channel: "room" };
const events = {
  PlayerSeated: { ...inRoom, doc: "A player took a seat.", fields: { roomId, playerId, seat } },
  TurnBegan: { ...inRoom, doc: "Another seat has the turn.", fields: { roomId, turn, endsAtUs, seat } },
  DieFell: { ...inRoom, doc: "The die was rolled.", fields: { roomId, turnPoints, seat, face } },
  TurnEnded: {
    ...inRoom,
    doc: "A turn is over.",
    fields: { roomId, turn, points, seat, end: enumOf("TurnEnd", "reason") },
  },
  HurryUp: { ...inRoom, doc: "Half of the time to think is over.", fields: { roomId, endsAtUs, seat } },
  GameWon: { ...inRoom, doc: "A player has reached the goal.", fields: { roomId, playerId, points, seat } },
  RoomClosed: { ...inRoom, doc: "The room is gone.", fields: { roomId } },
};
const clock = { seat, isLast: bool("true at the end of the turn, false at the warning before") };

const rejections = {
  UnknownRoom: "Room {value} does not exist.",
  BadTerms: "A room has 2 to 6 seats, a goal of 10 to 1,000, and turns of 1 second to an hour.",
  RoomFull: "All seats are taken.",
  AlreadySeated: "You already have seat {value} in this room.",
  NotYourTurn: "It is not your turn; seat {value} has it (0 means no game).",
  LobbyFull: "The limit of {value} rooms is reached.",
  NothingToKeep: "There are no points to keep. Roll first.",
};

/** Context of the handlers. */
type Game = CommandContext<
  typeof state,
  { readonly [Name in keyof typeof events]: (typeof events)[Name]["fields"] },
  { readonly ClockRings: typeof clock; readonly RoomCloses: {} },
  "ClockRings" | "RoomCloses",
  typeof rejections,
  typeof enums
>;
type Room = NonNullable<ReturnType<Game["state"]["rooms"]["get"]>>;

export const application = {
  ...defineService({
    name: "lobby",
    module: import.meta.url,
    roles: Role,
    doc: "Rooms in which a game of dice is played: roll as often as you dare, or keep your points. A one loses them.",
    enums,
    state,
    commands: {
      OpenRoom: {
        doc: "Opens a room and takes its first seat. The game begins when all seats are taken.",
        roles: Role.Player,
        fields: { seatCount, goal, turnSeconds: u16("time to think", "seconds") },
        reply: { roomId, seat },
        handle({ seatCount, goal, turnSeconds }, game) {
          const { state, now, reject, schedule } = game;
          const isFair = seatCount >= 2 && seatCount <= 6 && goal >= 10 && goal <= 1_000;
          if (!isFair || turnSeconds < 1 || turnSeconds > 3_600) return reject("BadTerms");
          if (state.rooms.size === ROOMS_MAX) return reject("LobbyFull", ROOMS_MAX);
          const roomId = ++state.lastRoomId;
          const room = state.rooms.set(roomId, { seatCount, goal, turnUs: turnSeconds * SECOND_US });
          schedule("RoomCloses", now + ROOM_KEPT_US, roomId);
          return { roomId, seat: takeSeat(roomId, room, game) };
        },
      },
      JoinRoom: {
        doc: "Takes the next seat of a room.",
        roles: Role.Player,
        fields: { roomId },
        reply: { roomId, seat },
        handle({ roomId }, game) {
          const { state, principalId, reject, cancel } = game;
          const room = state.rooms.get(roomId);
          if (room === undefined) return reject("UnknownRoom", roomId);
          const own = seatOfPlayer(room, principalId);
          if (own > 0) return reject("AlreadySeated", own);
          if (room.players.length === room.seatCount) return reject("RoomFull");
          const seat = takeSeat(roomId, room, game);
          if (seat === room.seatCount) {
            cancel("RoomCloses", roomId);
            beginTurn(roomId, room, game);
          }
          return { roomId, seat };
        },
      },
      Roll: {
        doc: "Rolls the die: a one ends the turn with nothing, any other number is added to the turn's points.",
        roles: Role.Player,
        fields: { roomId },
        reply: { face, turnPoints, endsAtUs },
        handle({ roomId }, game) {
          const { state, principalId, publish, random, reject } = game;
          const room = state.rooms.get(roomId);
          if (room === undefined) return reject("UnknownRoom", roomId);
          if (!hasTurn(room, principalId)) return reject("NotYourTurn", seatOf(room));
          const face = random(6) + 1;
          room.turnPoints = face === 1 ? 0 : room.turnPoints + face;
          const { turnPoints } = room;
          publish("DieFell", { roomId, turnPoints, face, seat: seatOf(room) });
          if (face === 1) endTurn(roomId, room, TurnEnd.Lost, game);
          else startClock(roomId, room, game);
          return { face, turnPoints, endsAtUs: room.endsAtUs };
        },
      },
      Keep: {
        doc: "Keeps the points of this turn, and ends it.",
        roles: Role.Player,
        fields: { roomId },
        reply: { points },
        handle({ roomId }, game) {
          const { state, principalId, reject } = game;
          const room = state.rooms.get(roomId);
          if (room === undefined) return reject("UnknownRoom", roomId);
          if (!hasTurn(room, principalId)) return reject("NotYourTurn", seatOf(room));
          if (room.turnPoints === 0) return reject("NothingToKeep");
          room.players = room.players.map((player) =>
            player.playerId === principalId ? { ...player, points: player.points + room.turnPoints } : player,
          );
          const { points } = room.players[seatOf(room) - 1]!;
          endTurn(roomId, room, TurnEnd.Kept, game);
          return { points };
        },
      },
    },
    queries: {
      Room: {
        doc: "Returns a room and its game.",
        fields: { roomId },
        reply: {
          roomId,
          turn,
          endsAtUs,
          goal,
          turnPoints,
          seatCount,
          seat: u8("seat that has the turn, or has won; 0 before the game"),
          phase: enumOf("Phase", "phase of the game"),
          players,
        },
        handle({ roomId }, { state, reject }) {
          const room = state.rooms.get(roomId);
          if (room === undefined) return reject("UnknownRoom", roomId);
          const phase = room.turn === 0 ? Phase.Waiting : room.winnerSeat === 0 ? Phase.Playing : Phase.Over;
          return { ...room, roomId, phase, seat: room.winnerSeat || seatOf(room) };
        },
      },
      Rooms: {
        doc: "Lists the rooms that wait for players, the oldest first.",
        reply: { rooms: group(1_000, "with seats to take", { roomId, goal, freeSeats: u8("free seats") }) },
        handle(_, { state }) {
          const waiting = [...state.rooms].filter(([, { turn }]) => turn === 0);
          const rooms = waiting.map(([roomId, { goal, seatCount, players }]) => {
            return { roomId, goal, freeSeats: seatCount - players.length };
          });
          return { rooms };
        },
      },
    },
    timers: {
      ClockRings: {
        doc: "Warns a player at half time, and passes the turn on at its end. Each move restarts the clock.",
        fields: clock,
        handle({ key: roomId, seat, isLast }, game) {
          const room = game.state.rooms.get(roomId)!;
          if (isLast) return endTurn(roomId, room, TurnEnd.TooSlow, game);
          const { endsAtUs } = room;
          game.publish("HurryUp", { roomId, endsAtUs, seat });
          game.schedule("ClockRings", endsAtUs, roomId, { seat, isLast: true });
        },
      },
      RoomCloses: { doc: "Closes a room without a game.", handle: ({ key }, game) => close(key, game) },
    },
    events,
    channels: { room: { doc: "A game as it goes on.", key: "roomId", image: "Room" } },
    rejections,
  }),
  plugins: [lobbyPage],
  firstSteps: ({ tool }: FirstStepsAt) => [
    `${tool} send open-room '{"seatCount": 2, "goal": 20, "turnSeconds": 600}'`,
    `${tool} send join-room '{"roomId": 1}' --principal 2 --roles player`,
    `${tool} send roll '{"roomId": 1}'`,
  ],
  startCommand: "npm start -w apps/examples/lobby",
};

/** Returns the seat that has the turn; the players take turns in the order of seats. */
function seatOf({ turn, seatCount, winnerSeat }: Pick<Room, "turn" | "seatCount" | "winnerSeat">): number {
  return turn === 0 || winnerSeat > 0 ? 0 : ((turn - 1) % seatCount) + 1;
}

/** Returns the seat of a player; 0 without one. */
function seatOfPlayer({ players }: Room, playerId: number): number {
  return players.findIndex((player) => player.playerId === playerId) + 1;
}

function hasTurn(room: Room, playerId: number): boolean {
  return seatOf(room) > 0 && seatOfPlayer(room, playerId) === seatOf(room);
}

function takeSeat(roomId: number, room: Room, { principalId: playerId, publish }: Game): number {
  room.players = [...room.players, { playerId, points: 0 }];
  const seat = room.players.length;
  publish("PlayerSeated", { roomId, playerId, seat });
  return seat;
}

function beginTurn(roomId: number, room: Room, game: Game): void {
  room.turn++;
  room.turnPoints = 0;
  startClock(roomId, room, game);
  game.publish("TurnBegan", { roomId, turn: room.turn, endsAtUs: room.endsAtUs, seat: seatOf(room) });
}

function startClock(roomId: number, room: Room, { now, schedule }: Game): void {
  room.endsAtUs = now + room.turnUs;
  schedule("ClockRings", now + Math.floor(room.turnUs / 2), roomId, { seat: seatOf(room), isLast: false });
}

function endTurn(roomId: number, room: Room, end: TurnEnd, game: Game): void {
  const { turn, goal, seatCount } = room;
  const seat = seatOf(room);
  const { playerId, points } = room.players[seat - 1]!;
  game.publish("TurnEnded", { roomId, turn, points, seat, end });
  room.missedTurns = end === TurnEnd.TooSlow ? room.missedTurns + 1 : 0;
  if (room.missedTurns === seatCount) return close(roomId, game); // All players have left.
  if (points < goal) return beginTurn(roomId, room, game);
  room.winnerSeat = seat;
  room.turnPoints = 0;
  game.publish("GameWon", { roomId, playerId, points, seat });
  game.cancel("ClockRings", roomId);
  game.schedule("RoomCloses", game.now + ROOM_KEPT_US, roomId);
}

function close(roomId: number, { state, publish }: Game): void {
  state.rooms.delete(roomId);
  publish("RoomClosed", { roomId });
}
