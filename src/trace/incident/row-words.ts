/** Says in words what a row of a sequence diagram does. */
import { formatDuration } from '../../base/wording/duration';
import { grouped } from '../../base/wording/count';
import { truncatedLine } from '../../base/wording/text';
import { SPAN_ROLE } from '../span-report/explanation';
import { spanLabel } from '../span-report/operation';
import { ownName, peerName } from '../span-report/party-names';
import { withoutPackage } from '../span-report/text';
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

export function wordsOf({ explanation: { spans } }: Rows, { call, span, handler }: Row): RowWords {
  const short = (text: string | undefined): string => truncatedLine(text ?? '', MAX_NAME_CHARS);
  const hasCaller = call?.kind === 'call' && call.from >= 0;
  const actor = short((hasCaller && spans.laneNames[call.from]) || ownName(spans, [span])) || 'unnamed';
  const callee = hasCaller ? short(handler < 0 ? peerName(spans, [span]) : ownName(spans, [handler])) : '';
  const label = short(withoutPackage(spanLabel(spans, handler < 0 ? span : handler)));
  const name = `“${label || 'unnamed'}”`;
  return { actor, callee, name, action };

  function action(count = 1): string {
    const times = count === 1 ? '' : ` ${grouped(count)} times`;
    if (call?.kind === 'publish') return `${actor} publishes ${name}${times}`;
    if (call?.kind === 'delivery') return `${actor} receives ${name}${times}`;
    if (hasCaller)
      return callee === '' ? `${actor} calls ${name}${times}` : `${actor} calls ${callee}${times}: ${name}`;
    return `${actor} ${spans.role[span] === SPAN_ROLE.server ? 'receives the request' : 'runs'} ${name}${times}`;
  }
}

/** Example: `, 1.53 s later` */
export function laterText({ explanation: { spans } }: Rows, earlier: number, later: number): string {
  const us = spans.start[later]! - spans.start[earlier]!;
  return us > 0 ? `, ${formatDuration(us)} later` : '';
}
