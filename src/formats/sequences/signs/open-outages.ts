/**
 * Follows the pauses, crashes and partitions through the lines of a diagram, for the hints on their ends. It reads lines
 * and not executions, so it forgets an outage when in doubt.
 */
import type { NoteForm } from './note-forms';

export type Outage = 'pause' | 'crash' | 'partition';

export interface OpenOutages {
  /** Returns the outages that a note on `target` can end. `target` is the text after `over`. */
  at(target: string): Outage[];
  addNote(target: string, form: NoteForm): void;
  /** Reads any other line. */
  addLine(text: string): void;
}

const NAME = String.raw`("[^"]*"|[^:"]+?)`;
const ARROW = new RegExp(
  String.raw`^[\s>]*${NAME}\s*(<{0,2})-(?:\[[^\]]*\])?-?(>+x(?=\s)|>+|x|\)|(?<=<-+))[\s+-]*${NAME}[\s+-]*(?::|$)`,
);
const NEXT_BRANCH = /^[\s>]*(?:else|option)\b/i;

export function trackOutages(): OpenOutages {
  const ofNodes = new Map<string, Outage>();
  let hasPartition = false;
  return {
    at: (target) => [ofNodes.get(target) ?? [], hasPartition ? (['partition'] as const) : []].flat(),
    addNote(target, { is }) {
      if (is === 'pause' || is === 'crash') ofNodes.set(target, is);
      else if (is === 'partition' || is === 'heal') hasPartition = is === 'partition';
      else if (['resume', 'restart', 'send', 'clock', 'store'].includes(is)) ofNodes.delete(target);
    },
    addLine(text) {
      if (NEXT_BRANCH.test(text)) {
        ofNodes.clear();
        hasPartition = false;
      }
      const arrow = ofNodes.size === 0 ? null : ARROW.exec(text);
      if (arrow === null) return;
      const [, left = '', tail, head = '', right = ''] = arrow;
      const [from, to] = tail === '' ? [left, right] : [right, left];
      ofNodes.delete(from);
      // A message waits for a paused node, but a node that is down cannot receive it.
      if (ofNodes.get(to) === 'crash' && !head.endsWith('x')) ofNodes.delete(to);
    },
  };
}
