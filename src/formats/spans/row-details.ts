/** Builds the event details of rows on demand. */
import { KIND } from '../../trace/trace';
import type { PlainObject } from '../../trace/trace';
import { errorText, hasFailed } from '../../spans/span-error';
import type { Lanes } from '../../spans/lanes';
import type { Messages } from './messages';
import type { Span } from '../../spans/span';
import type { SpanTree } from './span-tree';

/** Returns the detail of a row, given its kind and the index of its span, message or note. */
export type RowDetails = (kind: number, index: number) => object;

export function createRowDetails(
  spans: readonly Span[],
  { lanes }: Lanes,
  { messages, bars }: Messages,
  notes: readonly PlainObject[],
  tree: SpanTree,
): RowDetails {
  return detailOf;

  function detailOf(kind: number, index: number): object {
    switch (kind) {
      case KIND.begin: {
        const span = spans[index]!;
        const within = tree.enclosingBar(index);
        return {
          work: index + 1,
          name: workName(span),
          ...(within < 0 ? {} : { within: within + 1 }),
          span: span.id,
          ...(Object.keys(span.attributes).length === 0 ? {} : { body: span.attributes }),
        };
      }
      case KIND.end: {
        const span = spans[index]!;
        const detail = errorText(span);
        return {
          work: index + 1,
          status: hasFailed(span) ? 'fail' : 'ok',
          ...(detail === undefined ? {} : { detail }),
        };
      }
      case KIND.note:
        return notes[index]!;
      case KIND.send:
      case KIND.deliver:
      case KIND.lose:
        return messageDetail(kind, index);
      default:
        return {};
    }
  }

  function messageDetail(kind: number, n: number): object {
    const { from, to, sender, type, isReply, fate, attempt, detail } = messages[n]!;
    const msg = n + 1;
    const name = (lane: number): string => (lane < 0 ? '?' : lanes[lane]!.name);
    const unrecorded = fate === 'unrecorded' ? { fate } : {};
    if (kind === KIND.deliver)
      return { msg, from: name(from), type, ...(fate === 'late' ? { ignored: 'late' } : {}), ...unrecorded };
    if (kind === KIND.lose)
      return {
        msg,
        reason: fate === 'never' ? 'not-sent' : 'dropped',
        to: name(to),
        type,
        ...(detail === undefined ? {} : { detail }),
      };
    const senderSpan = sender < 0 ? undefined : spans[sender]!;
    const body: PlainObject = isReply || senderSpan === undefined || bars[sender] === 1 ? {} : senderSpan.attributes;
    return {
      msg,
      to: name(to),
      type,
      body,
      ...(attempt === undefined ? {} : { attempt }),
      ...unrecorded,
      ...(senderSpan === undefined ? {} : { span: senderSpan.id }),
    };
  }
}

export function workName({ name }: Span): string {
  return name === '' ? 'work' : name;
}
