/** Labels of folds. */
import type { Fold } from '../../structure/folds';
import { grouped } from '../../../base/wording/count';
import { formatTime } from '../../../base/wording/time';
import type { TraceHeader } from '../../../trace/trace';
import { isTimed } from '../../scene/scene';
import type { Scene } from '../../scene/scene';

/** `Heartbeat: 12 rounds, 48 messages, 1.2 s` */
export function foldLabel(scene: Pick<Scene, 'info' | 'columns'>, fold: Fold): string {
  const { from, to, rounds, messages, lost, label } = fold;
  const losses = lost === undefined ? '' : ` (${lost === messages ? 'all' : grouped(lost)} lost)`;
  const { labels, t } = scene.columns;
  const duration = isTimed(scene) ? `, ${formatTime(t[to - 1]! - t[from]!)}` : '';
  const type = labels[label] || 'messages';
  const name = isTypeShown(scene.info.header, type) ? `${type}: ` : '';
  return `${name}${grouped(rounds)} rounds, ${grouped(messages)} messages${losses}${duration}`;
}

/** A type is an internal name if the arrows have phrases, and none of them contains it. */
function isTypeShown({ show }: TraceHeader, type: string): boolean {
  const phrases = (show?.says ?? []).flatMap(({ sends, say }) => (sends === type && say ? say.toLowerCase() : []));
  return phrases.length === 0 || phrases.some((phrase) => phrase.split(/\W+/).includes(type.toLowerCase()));
}
