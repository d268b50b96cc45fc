/** Collects the colours and the result of a sequence diagram, with the functions of the story. */
import { messageClass, operationClass } from '../../colours/colours';
import { isRingAtCause } from '../../result/ring-event';
import type { TextFrame } from '../../text-frame';
import { valueColoursOf } from '../../colours/value-colours';
import type { ValueColours } from '../../colours/value-colours';
import type { Scene } from '../../../scene/scene';
import type { SequenceResult } from '../rows';
import type { SequenceSigns } from '../signs';
import { KIND } from '../../../../trace/trace';
import { isLine } from '../statements';
import type { Arrow, Note, SequenceContent } from '../statements';

export function signsOf(frame: TextFrame, { statements }: SequenceContent): SequenceSigns {
  const values = valueColoursOf(frame.scene);
  return {
    colours: statements.filter(isLine).map((line) => lineColour(frame.scene, values, line)),
    frameLabels: statements.flatMap((statement) => (statement.is === 'block' ? (statement.label ?? []) : [])),
    destructions: statements.filter(isLine).flatMap(({ destroyed }, line) => (destroyed === undefined ? [] : line)),
  };
}

export function resultOf(frame: TextFrame, { ring, statements }: SequenceContent): SequenceResult | undefined {
  if (ring === undefined) return undefined;
  const lines = statements.filter(isLine);
  return {
    look: ring.look,
    isAtCause: isRingAtCause(frame),
    lines: ring.lines.map((line) => lines.indexOf(line)),
    label: lines.findIndex((line) => line.is === 'note' && line.isResult === true),
  };
}

export function lineColour(scene: Scene, values: ValueColours | undefined, line: Arrow | Note): string {
  return line.is === 'arrow' ? arrowColour(scene, line) : noteColour(scene, values, line);
}

function arrowColour(scene: Scene, { events }: Arrow): string {
  const { kind, partner } = scene.columns;
  const event = events[0]!;
  const send = kind[event] === KIND.send ? event : partner[event]!;
  return kind[send] === KIND.send ? messageClass(scene, send) : '';
}

/** A note has the colour of its value, or else that of its votes or its send. A crash is red. */
function noteColour(
  scene: Scene,
  values: ValueColours | undefined,
  { events, isResult, sign, valueEvent }: Note,
): string {
  const { kind } = scene.columns;
  if (isResult === true || sign?.is === 'reading') return '';
  if (sign?.is === 'edge') return sign.kind === 'down' ? 'faulty' : '';
  if (events.some((event) => kind[event] === KIND.crash)) return 'faulty';
  if (valueEvent !== undefined) return values?.storedBy(valueEvent) ?? '';
  const quorum = events.find((event) => kind[event] === KIND.quorum);
  if (quorum !== undefined) return operationClass(scene, quorum);
  const isSend = events.length > 0 && events.every((event) => kind[event] === KIND.send);
  return isSend ? messageClass(scene, events[0]!) : '';
}
