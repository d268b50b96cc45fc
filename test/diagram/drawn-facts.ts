/** Lists the messages, clock readings and votes of a drawing by event, so that words and positions do not matter. */
import { vectorOn } from '../../src/diagram/content/clocks/vector-clocks';
import { FRACTION, PART, partOfKey } from '../../src/diagram/frame/keys';
import type { Drawing, DrawnShape } from './defects/drawing';

/**
 * - `m12`: a message that ends with event 12; `x12` if it is lost
 * - `c12`: a clock reading, or the vector clock on the arrow of a send
 * - `v12+3`: a tick of node 3 in the count at event 12; `-` if it has refused, `?` if its vote is missing
 */
export function drawnFacts({ frame, shapes, texts }: Drawing): string[] {
  const messages = shapes.filter(({ classes }) => classes.includes('message'));
  const readings = texts.filter(({ classes }) => classes.includes('chip'));
  const vectors = texts.filter(
    ({ classes, event, key }) =>
      classes.includes('figure-text') && partOfKey(key) === PART.inset && vectorOn(frame, event) !== undefined,
  );
  const ticks = shapes.filter(({ classes }) => classes.includes('tick'));
  const facts = [
    ...messages.map(({ classes, event }) => `${classes.includes('lost') ? 'x' : 'm'}${event}`),
    ...[...readings, ...vectors].map(({ event }) => `c${event}`),
    ...ticks.map(voteOf),
  ];
  return [...new Set(facts)];
}

function voteOf({ classes, event, key }: DrawnShape): string {
  const node = Math.round((key % 1) / FRACTION.perLane) - 1;
  if (classes.includes('granted')) return `v${event}+${node}`;
  return `v${event}${classes.includes('refused') ? '-' : '?'}${node}`;
}
