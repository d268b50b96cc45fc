/** Draws the tallies side by side. Each has a seat for every member, and a post after the last seat that it needs. */
import { displayName } from '../../trace/names';
import { membersOfState } from '../content/foot/rounds';
import type { VotingRound } from '../content/foot/rounds';
import { talliesAt } from '../content/foot/tally';
import type { Seat, Tally } from '../content/foot/tally';
import { CHECK } from '../quorums/ticks';
import type { Scene } from '../scene/scene';
import { glyphAt, rect } from '../sequence/draw/svg-node';
import type { SvgNode } from '../sequence/draw/svg-node';
import { drawFootText, fitFootText, footTextPx } from './text';
import type { FootArea, FootPart, FootText } from './text';

/** The middles of the title, the seats and their captions, and the bottom. */
const Y = { title: 8, seats: 24, captions: 39, bottom: 47 };
const SEAT_HALF_PX = 8;
const SEAT_PAD_PX = 10;
const MAX_SEAT_PX = 96;
const GAP_PX = { seat: 3, post: 8, tally: 14 };
const CHECK_PX = 13;
const MAX_SLOTS = 2;
const WIDEST_CAPTION: FootText = { text: 'no reply yet', look: '' };

interface Slot {
  readonly left: number;
  readonly top: number;
  /** The width that the title may take. */
  readonly widthPx: number;
  readonly seatPx: number;
}

/** Returns undefined without a round, or if the seats of one round do not fit. */
export function layOutTallies(scene: Scene, rounds: readonly VotingRound[], area: FootArea): FootPart | undefined {
  if (rounds.length === 0) return undefined;
  const members = rounds.flatMap(({ states }) => states.map(membersOfState));
  const seatCount = Math.max(...members.map(({ length }) => length));
  const namePx = Math.max(...[...new Set(members.flat())].map((name) => footTextPx(nameText(scene, name, true))));
  const minSeatPx = Math.max(namePx + SEAT_PAD_PX, footTextPx(WIDEST_CAPTION));
  const widthOfSeats = (seatPx: number): number => seatCount * (seatPx + GAP_PX.seat) - GAP_PX.seat + GAP_PX.post;
  const totalPx = area.right - area.left + GAP_PX.tally;
  const slotCount = Math.min(MAX_SLOTS, rounds.length, Math.floor(totalPx / (widthOfSeats(minSeatPx) + GAP_PX.tally)));
  if (slotCount < 1) return undefined;
  const slotPx = totalPx / slotCount - GAP_PX.tally;
  const seatPx = Math.max(minSeatPx, Math.min(MAX_SEAT_PX, (slotPx - widthOfSeats(0)) / seatCount));
  const indentPx = (slotPx - widthOfSeats(seatPx)) / 2;
  const slotAt = (k: number): Slot => {
    const left = area.left + k * (slotPx + GAP_PX.tally) + indentPx;
    return { left, top: area.top, widthPx: slotPx - indentPx, seatPx };
  };
  return {
    kind: 'tallies',
    heightPx: Y.bottom,
    draw(last) {
      const tallies = talliesAt(scene, rounds, slotCount, last);
      return {
        nodes: tallies.flatMap((tally, k) => (tally ? drawTally(scene, tally, slotAt(k)) : [])),
        description: tallies.flatMap((tally) => (tally ? describeTally(scene, tally) : [])).join(' '),
      };
    },
  };
}

function drawTally(scene: Scene, { isReached, round, seats }: Tally, { left, seatPx, top, widthPx }: Slot): SvgNode[] {
  const seatLeft = (k: number): number => left + k * (seatPx + GAP_PX.seat) + (k >= round.need ? GAP_PX.post : 0);
  const postX = seatLeft(round.need) - (GAP_PX.seat + GAP_PX.post) / 2;
  const need = { text: `needs ${round.need}`, look: isReached ? 'foot-strong foot-reached' : 'foot-strong' };
  const needPx = footTextPx(need) + CHECK_PX;
  const title = fitFootText({ text: round.title, look: '' }, widthPx - needPx - GAP_PX.post);
  // The threshold stands above its post, unless the title reaches that far.
  const needX = Math.max(postX - needPx / 2, left + footTextPx(title) + GAP_PX.post);
  const y = top + Y.title;
  return [
    drawFootText(title, left, y, 'start'),
    drawFootText(need, needX + CHECK_PX, y, 'start'),
    ...(isReached ? [glyphAt('foot-check', CHECK, needX + CHECK_PX / 2 - 1, y)] : []),
    glyphAt('foot-post', `M0 ${-SEAT_HALF_PX - 1}v${2 * SEAT_HALF_PX + 3}`, postX, top + Y.seats),
    ...seats.flatMap((seat, k) => drawSeat(scene, seat, { left: seatLeft(k), top, seatPx })),
  ];
}

function drawSeat(scene: Scene, seat: Seat, { left, seatPx, top }: Omit<Slot, 'widthPx'>): SvgNode[] {
  const { isInBoth, name, status } = seat;
  const isCounted = status === 'counted' || status === 'deciding';
  const isBad = status === 'lost' || status === 'refused';
  const isMarked = isInBoth || status === 'deciding';
  const [x, y] = [left + seatPx / 2, top + Y.seats];
  const box = { left, right: left + seatPx, top: y - SEAT_HALF_PX, bottom: y + SEAT_HALF_PX };
  const fill = isCounted ? 'foot-counted' : isBad ? 'foot-failed' : '';
  const isEmpty = status === 'no reply yet' || status === 'lost';
  const caption = { text: captionOfSeat(seat), look: isMarked ? 'foot-strong' : isBad ? 'foot-bad' : 'foot-quiet' };
  return [
    rect(`foot-seat ${fill} ${isEmpty ? 'foot-empty' : ''} ${isMarked ? 'foot-marked' : ''}`, box, SEAT_HALF_PX),
    drawFootText(nameText(scene, name, isCounted), x, y, 'middle'),
    drawFootText(caption, x, top + Y.captions, 'middle'),
  ];
}

function captionOfSeat({ isInBoth, status }: Seat): string {
  return isInBoth ? 'in both' : status;
}

function nameText({ columns }: Scene, name: string, isCounted: boolean): FootText {
  const text = displayName(columns.nodes[columns.nodeIndex(name)]) || name;
  return { text, look: isCounted ? 'foot-strong' : 'foot-quiet' };
}

function describeTally(scene: Scene, { round, seats }: Tally): string {
  const votes = seats.map((seat) => `${nameText(scene, seat.name, false).text}: ${captionOfSeat(seat)}`);
  return `${round.title}, needs ${round.need}. ${votes.join(', ')}.`;
}
