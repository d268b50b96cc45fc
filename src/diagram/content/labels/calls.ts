/**
 * In a story, the request shows the statement of a call and the response shows its result, so the call and the return
 * need no label of their own. They keep it if the message does not carry what they say, as with a quorum read, whose
 * result comes from several responses.
 */
import { RESPONSE_SUFFIX } from '../../../base/response-type';
import { KIND } from '../../../trace/trace';
import type { Plain } from '../../../trace/trace';
import { detailIn, labelAt } from '../text-frame';
import type { TextFrame } from '../text-frame';
import { momentsOf } from '../../structure/row-axis';
import { markOf } from '../../structure/moments';
import { isHidden } from '../../structure/rows';
import { carries } from '../../../trace/labels/body-value';

/** Returns the send whose arrow stands for a call or a return, or -1 if the event needs its own label. */
export function sendStandingFor(frame: TextFrame, event: number): number {
  const { kind, cause, partner } = frame.scene.columns;
  if (kind[event] === KIND.invoke) {
    const [send = -1] = sendsOf(frame, event);
    const { key, value } = detailIn(frame, event) ?? {};
    return send >= 0 && mayStandFor(frame, send, event) && carries(bodyOf(frame, send), [key, value] as Plain)
      ? send
      : -1;
  }
  const deliver = cause[event]!;
  if (kind[event] !== KIND.return || kind[deliver] !== KIND.deliver || !markAt(frame, event).includes(deliver))
    return -1;
  const send = partner[deliver]!;
  if (send < 0 || isHidden(frame.axis.rows, send) || sendsOf(frame, partner[event]!).length > 1) return -1;
  if (!mayStandFor(frame, send, event)) return -1;
  const { status, result } = detailIn(frame, event) ?? {};
  const isExplained = status === 'ok' || (status === 'fail' && result !== undefined);
  return isExplained && carries(bodyOf(frame, send), result as Plain | undefined) ? send : -1;
}

/** With `labelsOperations`, only a message that is named after the operation can replace its label. */
function mayStandFor(frame: TextFrame, send: number, operation: number): boolean {
  const name = labelAt(frame, operation);
  return (
    frame.scene.info.header.show?.labelsOperations !== true ||
    [name, name + RESPONSE_SUFFIX].includes(labelAt(frame, send))
  );
}

/** Returns the call or the return that the arrow of a send stands for, or -1. */
export function operationOn(frame: TextFrame, send: number): number {
  const { kind, cause, partner } = frame.scene.columns;
  const invoke = cause[send]!;
  if (kind[invoke] === KIND.invoke && sendStandingFor(frame, invoke) >= 0) return invoke;
  const isReturned = (event: number): boolean => kind[event] === KIND.return && sendStandingFor(frame, event) === send;
  return markAt(frame, partner[send]!).find(isReturned) ?? -1;
}

/** Returns the sends of a call that share its mark. */
function sendsOf(frame: TextFrame, invoke: number): readonly number[] {
  const { kind, cause } = frame.scene.columns;
  return markAt(frame, invoke).filter((event) => kind[event] === KIND.send && cause[event] === invoke);
}

/** Returns the visible events that share the mark of an event. Outside a story, each event has its own mark. */
export function markAt({ axis, scene }: Pick<TextFrame, 'axis' | 'scene'>, event: number): readonly number[] {
  const moments = momentsOf(axis);
  return moments === undefined || event < 0 ? [event] : markOf(moments, scene.columns, event);
}

function bodyOf(frame: TextFrame, send: number): Plain | undefined {
  return detailIn(frame, send)?.['body'] as Plain | undefined;
}
