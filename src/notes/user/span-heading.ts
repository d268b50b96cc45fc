/**
 * The end of a note's heading that names its span and its event: `(client span 4900802dab581d11: request sent)`. The
 * end of a range follows as `(up to …)`. It is visible text.
 */
import { EVENT_ROLES } from '../../trace/span-report/event-keys';
import type { EventRole } from '../../trace/span-report/event-keys';
import { linkSegment } from '../markdown/markdown-text';
import type { NoteLocation, SpanEventId } from './location-heading';
import { splitPart, traceOfPart } from './part-heading';
import { tryDecode } from './run-link';

const ROLE = new RegExp(`^(${EVENT_ROLES.join('|')})(?: ([\\da-f]{1,8}))?$`);
const SPAN = /\s\((up\sto\s)?(\w+)\sspan\s([^\s():]*)(?:\sof\strace\s([^\s():]*))?:\s([^()]+)\)/g;

/** `caption` precedes the suffix. The trace that it names is not repeated. */
export function spanSuffix({ atSpan, untilSpan }: NoteLocation, caption: string): string {
  const named = traceOfPart(splitPart(caption).part);
  const textOf = (event: SpanEventId): string => {
    const trace = event.trace === named ? '' : ` of trace ${linkSegment(event.trace)}`;
    return `${event.kind} span ${linkSegment(event.id)}${trace}: ${formatRole(event)}`;
  };
  return (atSpan ? ` (${textOf(atSpan)})` : '') + (untilSpan ? ` (up to ${textOf(untilSpan)})` : '');
}

/** Moves the spans from the visible heading into its location. */
export function splitSpans(title: string, location: NoteLocation): { heading: string; place: NoteLocation } {
  const place = { ...location };
  if (!/\sspan\s/.test(title)) return { heading: title, place };
  const named = traceOfPart(splitPart(title).part);
  const heading = title.replace(
    SPAN,
    (text: string, upTo: string | undefined, kind: string, id: string, trace: string | undefined, words: string) => {
      const role = parseRole(words);
      const traceId = trace === undefined ? named : decoded(trace);
      if (role === undefined || traceId === undefined || place[upTo ? 'until' : 'at'] === undefined) return text;
      place[upTo ? 'untilSpan' : 'atSpan'] = { trace: traceId, id: decoded(id), kind, ...role };
      return '';
    },
  );
  return { heading, place };
}

export function formatRole({ role, variant }: Pick<SpanEventId, 'role' | 'variant'>): string {
  return variant === undefined ? role : `${role} ${variant.toString(16)}`;
}

/** A hyphen stands for a space. */
export function parseRole(text: string): Pick<SpanEventId, 'role' | 'variant'> | undefined {
  const [, role, variant] = ROLE.exec(text.replace(/[\s-]+/g, ' ')) ?? [];
  if (role === undefined) return undefined;
  return { role: role as EventRole, ...(variant !== undefined && { variant: Number.parseInt(variant, 16) }) };
}

function decoded(text: string): string {
  return tryDecode(text) ?? text;
}
