/** The cards of rejected messages and values, with the comparison that rejected them: “rejects: 1 < 2”. */
import { isRecord } from '../../base/plain';
import { KIND } from '../../trace/trace';
import type { EventDetails } from '../../trace/trace';
import type { Scene } from '../scene/scene';
import { comparisonText, rejectionAt } from './tracks/rejects';
import type { Rejection } from './tracks/rejects';
import { roundWord } from './heads/roles';
import type { StripRange } from './range';
import type { CardContent } from './clocks/readings';

export function rejectionCards(scene: Scene, { rows }: StripRange): readonly CardContent[] {
  return rows.flatMap(({ events }) => {
    const cards = new Map<number, CardContent>();
    for (const event of events) {
      const node = scene.columns.node[event]!;
      const rejection = rejectionOf(scene, event);
      if (rejection === undefined || cards.has(node)) continue;
      const items = [{ text: `${rejection.verb}: ${rejection.comparison}`, className: 'main lost' }];
      // A rejection also replaces the label “ignored” of the delivery that caused it.
      const cause = scene.columns.cause[event]!;
      const replaced = scene.columns.kind[cause] === KIND.deliver ? [event, cause] : [event];
      cards.set(node, { event, className: 'strip-card rejects', items, replaced });
    }
    return [...cards.values()];
  });
}

export function rejectionOf(scene: Scene, event: number): Rejection | undefined {
  return rejectionAt(scene.tracks.of('rejects', scene.columns.node[event]!), event) ?? staleRoundAt(scene, event);
}

/** A message that is ignored because of its term, epoch or view needs no declaration. */
function staleRoundAt(scene: Scene, event: number): Rejection | undefined {
  const { kind, node, partner } = scene.columns;
  const roles = scene.tracks.of('role', node[event]!);
  if (kind[event] !== KIND.deliver || partner[event]! < 0 || roles.length === 0) return undefined;
  const word = roundWord(scene, node[event]!);
  const { ignored = '' } = (scene.details.get(event) ?? {}) as Partial<EventDetails['deliver']>;
  if (!ignored.split(' ').includes(word)) return undefined;
  const { body } = (scene.details.get(partner[event]!) ?? {}) as Partial<EventDetails['send']>;
  const k = roles.at(event);
  const [sent, own] = [isRecord(body) ? body[word] : undefined, k < 0 ? NaN : parseFloat(roles.text(k, 1))];
  if (typeof sent !== 'number' || !(sent < own)) return undefined;
  return { verb: 'rejects', comparison: `${word} ${comparisonText(sent, own, false)}` };
}
