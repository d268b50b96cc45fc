/** Says in words what a row of a sequence diagram does. */
import { formatDuration } from '../../base/wording/duration';
import { grouped } from '../../base/wording/count';
import { truncatedLine } from '../../base/wording/text';
import { SPAN_ROLE } from '../span-report/explanation';
import { spanLabel } from '../span-report/operation';
import { ownName, peerName } from '../span-report/party-names';
import { withoutPackage } from '../span-report/text';
import { messageSpanOf } from './message-spans';
import type { Row, Rows } from './rows';

export interface RowWords {
  /** The lane that acts: the caller, the producer or the consumer. */
  readonly actor: string;
  /** The lane that is called, or '' if the row is no call or the lane has no name. */
  readonly callee: string;
  /** The operation or the message, in quotation marks. */
  readonly name: string;
  /** Such as `orders calls payments: “POST /charges”`. */
  action(count?: number): string;
}

const MAX_NAME_CHARS = 60;

export function wordsOf({ explanation }: Rows, { call, span, handler }: Row): RowWords {
  const { spans } = explanation;
  const short = (text: string | undefined): string => truncatedLine(text ?? '', MAX_NAME_CHARS);
  const hasCaller = call?.kind === 'call' && call.from >= 0 && call.from !== call.to;
  const actor = short((hasCaller && spans.laneNames[call.from]) || ownName(spans, [span])) || 'unnamed';
  const callee = hasCaller ? short(handler < 0 ? peerName(spans, [span]) : ownName(spans, [handler])) : '';
  const message = call === undefined || call.kind === 'call' ? undefined : messageSpanOf(explanation, span)?.message;
  const label = short(message?.name ?? withoutPackage(spanLabel(spans, handler < 0 ? span : handler)));
  const name = `“${label || 'unnamed'}”`;
  return { actor, callee, name, action };

  function action(count = 1): string {
    const times = count === 1 ? '' : ` ${grouped(count)} times`;
    if (call?.kind === 'publish') return `${actor} publishes ${name}${times}`;
    if (call?.kind === 'delivery') return `${actor} receives ${name}${times}`;
    if (hasCaller)
      return callee === '' ? `${actor} calls ${name}${times}` : `${actor} calls ${callee}${times}: ${name}`;
    return `${actor} ${spans.role[span] === SPAN_ROLE.server && call?.from !== spans.lane[span] ? 'receives the request' : 'runs'} ${name}${times}`;
  }
}

/** Example: `, 1.53 s later` */
export function laterText({ explanation: { spans } }: Rows, earlier: number, later: number): string {
  const us = spans.start[later]! - spans.start[earlier]!;
  return us > 0 ? `, ${formatDuration(us)} later` : '';
}
