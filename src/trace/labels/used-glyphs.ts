/**
 * Collects the glyphs that the diagram of a trace uses, so that the legend lists only those. A glyph is named after its
 * event kind, or after a variant that only the detail reveals, such as the reason for a loss.
 *
 * Details are expensive to read in a long trace, so only the first events of each kind are inspected.
 */
import { EVENT_KINDS, KIND } from '../../kernel/event';
import type { EventDetails, EventKind } from '../../kernel/event';
import { createDeliveryIndex } from '../delivery';
import { createQueueTracker, slowFactorOf } from '../legacy-facts';
import type { Trace } from '../trace';

/** A variant of a kind, determined by the event's detail or partner. */
type GlyphVariant =
  | `lost-${'dropped' | 'partition' | 'receiver-down' | 'queue-full' | 'in-flight' | 'sender-down' | 'not-sent'}`
  | 'ignored'
  | 'waited'
  | 'copy'
  | 'overtaken'
  | 'late'
  | 'open'
  | 'unsent'
  | 'to-itself'
  | 'refused'
  | 'no-quorum'
  | 'failed'
  | 'unknown'
  | 'writes-lost'
  | 'slow'
  | 'one-way'
  | 'queued';
export type GlyphName = EventKind | GlyphVariant;

export interface GlyphScanner {
  /** Scans up to `maxEvents` more events. Returns true once all are scanned. */
  advance(maxEvents: number): boolean;
  readonly glyphs: ReadonlySet<GlyphName>;
}

/** Maximum number of events per kind whose details are read. */
const MAX_INSPECTED = 20_000;

export function createGlyphScanner(trace: Trace): GlyphScanner {
  const glyphs = new Set<GlyphName>();
  const inspected = new Uint32Array(EVENT_KINDS.length);
  const deliveries = createDeliveryIndex();
  const queues = trace.header.facts === true ? undefined : createQueueTracker(trace);
  let length = 0;
  return {
    glyphs,
    advance(maxEvents) {
      const to = Math.min(trace.length, length + maxEvents);
      // Index the whole trace first, because lateness depends on timer cancellations that may come later.
      if (deliveries.length < trace.length) deliveries.update(trace);
      for (; length < to; length++) scanEvent(length);
      return length >= trace.length;
    },
  };

  function scanEvent(i: number): void {
    const code = trace.kind[i]!;
    if (queues !== undefined && queues.process(i) > 0) glyphs.add('queued');
    glyphs.add(EVENT_KINDS[code]!);
    const partner = trace.partner[i]!;
    if (code === KIND.send) {
      if (partner < 0) glyphs.add('open');
      else if (trace.node[partner] === trace.node[i]) glyphs.add('to-itself');
      return;
    }
    if (code === KIND.deliver) {
      if (partner < 0) glyphs.add('unsent');
      else if (trace.partner[partner] !== i) glyphs.add('copy');
      if (deliveries.isOvertaken(i)) glyphs.add('overtaken');
    }
    if (!KINDS_WITH_VARIANTS.has(code) || inspected[code]! >= MAX_INSPECTED) return;
    inspected[code]!++;
    inspectDetail(i, code);
  }

  function inspectDetail(i: number, code: number): void {
    const detail = trace.detail(i);
    switch (code) {
      case KIND.lose: {
        const { reason, facts } = detail as EventDetails['lose'];
        glyphs.add(`lost-${reason}`);
        if (queues === undefined && facts !== undefined) glyphs.add('queued');
        return;
      }
      case KIND.deliver: {
        const { ignored, arrived, facts } = detail as EventDetails['deliver'];
        if (queues === undefined && facts !== undefined) glyphs.add('queued');
        if (ignored !== undefined) glyphs.add('ignored');
        if (arrived !== undefined) glyphs.add('waited');
        if (!glyphs.has('late') && deliveries.lateAfter(trace, i, ignored !== undefined) >= 0) glyphs.add('late');
        return;
      }
      case KIND.vote:
        if (!(detail as EventDetails['vote']).granted) glyphs.add('refused');
        return;
      case KIND.quorum:
        if (!(detail as EventDetails['quorum']).reached) glyphs.add('no-quorum');
        return;
      case KIND.return: {
        const { status } = detail as EventDetails['return'];
        if (status !== 'ok') glyphs.add(status === 'fail' ? 'failed' : 'unknown');
        return;
      }
      case KIND.disk: {
        const { op } = detail as EventDetails['disk'];
        if (op === 'lose') glyphs.add('writes-lost');
        return;
      }
      case KIND.note: {
        const { text, facts } = detail as EventDetails['note'];
        const factor =
          trace.header.facts === true ? facts?.slow : trace.header.model === undefined ? undefined : slowFactorOf(text);
        if (factor !== undefined && factor > 1) glyphs.add('slow');
        return;
      }
      case KIND.partition:
        if ('from' in (detail as EventDetails['partition'])) glyphs.add('one-way');
        return;
    }
  }
}

const KINDS_WITH_VARIANTS: ReadonlySet<number> = new Set([
  KIND.lose,
  KIND.deliver,
  KIND.vote,
  KIND.quorum,
  KIND.return,
  KIND.disk,
  KIND.note,
  KIND.partition,
]);
