/**
 * Converts a change command at a given point into a gesture. Prompts for the remaining parameters, in the units and
 * within the bounds of scenario files. Independent of VS Code.
 */
import type { NodeTarget } from '../../../base/change-menu';
import type { Plain } from '../../../base/plain';
import type { Cut } from '../../../kernel/event';
import type { ParamSpec } from '../../../kernel/api/model';
import { MAX_UNTIL_US } from '../../../kernel/api/spec';
import { precheckGesture } from '../../../scenario/edit/edit-scenario';
import type { Draft } from '../../../scenario/edit/draft';
import type { Gesture } from '../../../scenario/edit/gesture';
import { operationOf } from '../../../scenario/edit/fault-of-event';
import { ownDelayUs } from '../../../scenario/edit/message-changes';
import { justAfter } from '../../../scenario/edit/moment';
import { usedArguments } from '../../../scenario/edit/used-arguments';
import { changeTimeUs } from '../../../scenario/offers/node-menu';
import { durationLiteral, parseDrift, parseDuration } from '../../../scenario/schema/units';
import type { Trace } from '../../../trace/trace';
import { KIND, nodeOf } from '../../../trace/trace';
import type { ChangeCommand } from './change-names';

/** Prompts the user. Both methods resolve to undefined if the user cancels. */
export interface Prompter {
  line(question: InputRequest): Promise<string | undefined>;
  pick<T>(
    question: { readonly title: string; readonly placeHolder: string },
    items: readonly PickItem<T>[],
  ): Promise<T | undefined>;
}
interface InputRequest {
  readonly title: string;
  readonly prompt: string;
  readonly value: string;
  /** Returns a validation message, or undefined if the text is valid. */
  check(text: string): string | undefined;
}
export interface PickItem<T> {
  readonly label: string;
  readonly description?: string;
  readonly value: T;
}

/** The target of a gesture: an event, and the selected lane and time, which may differ from the event's own. */
export interface GesturePoint {
  readonly event: number;
  readonly node: string;
  readonly atUs: number;
  /** A fault starts at `atUs`, even if it then precedes the event. */
  readonly isExact?: boolean;
}
/** The reason why a command does not apply. */
export interface NotApplicable {
  readonly no: string;
}

/** Returns the start time of a fault at a point: its time or, if that is the event's own time, just after the event. */
export function faultStartUs({ event, atUs, isExact }: GesturePoint, { scenario }: Draft, trace: Trace): number {
  return isExact !== true && atUs === trace.t[event] ? justAfter(trace, event, scenario.world.untilUs) : atUs;
}

const DEFAULT_DELAY_US = 50_000;

const MESSAGE_COMMANDS: readonly ChangeCommand[] = [
  'loseMessage',
  'delayMessage',
  'duplicateMessage',
  'overtakePrevious',
  'overtakeNext',
];

/** Returns the request that a client call sends at once, because a story draws both as one mark. Otherwise `event`. */
function messageEventAt({ kind, node, t, length }: Trace, event: number): number {
  if (kind[event] !== KIND.invoke) return event;
  for (let i = event + 1; i < length && node[i] === node[event] && t[i] === t[event] && kind[i] !== KIND.invoke; i++)
    if (kind[i] === KIND.send) return i;
  return event;
}

/** Resolves to the gesture, to the reason why there is none, or to undefined if the user cancels. */
export async function gestureFor(
  command: ChangeCommand,
  point: GesturePoint,
  draft: Draft,
  trace: Trace,
  prompter: Prompter,
): Promise<Gesture | NotApplicable | undefined> {
  const { node } = point;
  const event = MESSAGE_COMMANDS.includes(command) ? messageEventAt(trace, point.event) : point.event;
  const atUs = faultStartUs(point, draft, trace);
  /** Measures from the point's own time where possible, which gives a rounder end time. */
  const endUs = (forUs: number): number => (point.atUs + forUs > atUs ? point.atUs : atUs) + forUs;
  const at = durationLiteral(atUs);
  switch (command) {
    case 'loseMessage':
      return { do: 'lose', event };
    case 'undoFault':
      return { do: 'undo', event };
    case 'overtakePrevious':
      return { do: 'overtake', event, which: 'previous' };
    case 'overtakeNext':
      return { do: 'overtake', event, which: 'next' };
    case 'delayMessage': {
      const rejection = rejectionOf({ do: 'delay', event, byUs: 1 });
      if (rejection !== undefined) return rejection;
      const ownUs = ownDelayUs(draft, trace, event);
      const prompt =
        ownUs === 0 ? 'Additional delay, for example 50ms or 1.5s' : `New delay, instead of ${durationLiteral(ownUs)}`;
      const byUs = await duration('Delay This Message', prompt, durationLiteral(ownUs + DEFAULT_DELAY_US), 0);
      return typeof byUs === 'number' ? { do: 'delay', event, byUs } : undefined;
    }
    case 'duplicateMessage': {
      const rejection = rejectionOf({ do: 'duplicate', event, afterUs: 1 });
      if (rejection !== undefined) return rejection;
      const afterUs = await duration(
        'Duplicate This Message',
        'Delay after the original. Leave empty for a normal network delay.',
        '',
        0,
        true,
      );
      return afterUs === undefined
        ? undefined
        : { do: 'duplicate', event, ...(afterUs === 'nothing' ? {} : { afterUs }) };
    }
    case 'crashHere': {
      const downUs = await duration(
        `Crash ${node} at ${at}`,
        'Time until restart. Leave empty if it never restarts.',
        '',
        1,
        true,
      );
      return downUs === undefined
        ? undefined
        : { do: 'crash', node, atUs, ...(downUs === 'nothing' ? {} : { restartUs: endUs(downUs) }) };
    }
    case 'restartHere':
      return { do: 'restart', node, atUs };
    case 'pauseHere': {
      const forUs = await duration(`Pause ${node} at ${at}`, 'Length of the pause, for example 200ms', '200ms', 1);
      return typeof forUs === 'number' ? { do: 'pause', node, atUs, forUs } : undefined;
    }
    case 'slowHere':
      return slow();
    case 'stepClock': {
      const jumpUs = await duration(
        `Set Clock of ${node} at ${at}`,
        'Time to add to the clock, for example 30ms, or -30ms to set it back',
        '30ms',
        -MAX_UNTIL_US,
      );
      return typeof jumpUs === 'number' ? { do: 'clock-jump', node, atUs, jumpUs } : undefined;
    }
    case 'driftClock': {
      const check = (text: string): string | undefined => parseErrorOf(parseDrift(text.trim()));
      const text = await prompter.line({
        title: `Set Clock Drift of ${node} at ${at}`,
        prompt: 'How much faster the clock runs, in parts per million, for example 200ppm',
        value: '200ppm',
        check,
      });
      const drift = text === undefined ? undefined : parseDrift(text.trim());
      return drift?.ok === true ? { do: 'clock-drift', node, atUs, driftPpm: drift.value } : undefined;
    }
    case 'partitionHere': {
      const cut = await prompter.pick(
        { title: `Partition at ${at}`, placeHolder: 'Select the two sides of the partition' },
        partitionsAround(
          node,
          draft.scenario.world.nodes.map(({ id }) => id),
        ),
      );
      if (cut === undefined) return undefined;
      const forUs = await duration(
        `Partition at ${at}`,
        'Time until the network is restored. Leave empty if it never is.',
        '',
        1,
        true,
      );
      return forUs === undefined
        ? undefined
        : { do: 'partition', atUs, cut, ...(forUs === 'nothing' ? {} : { untilUs: endUs(forUs) }) };
    }
    case 'addOperation':
      return addOperation();
    case 'moveOperation':
    case 'removeOperation':
      return changeOperation();
  }

  function rejectionOf(gesture: Gesture): NotApplicable | undefined {
    const why = precheckGesture(draft, gesture, trace);
    return why === undefined || why.code === 'no-change' ? undefined : { no: why.message };
  }

  async function slow(): Promise<Gesture | undefined> {
    const check = (text: string): string | undefined =>
      isBetween(text, 1, 1_000_000) ? undefined : 'Enter a number from 1 to 1000000, for example 5.';
    const factor = await prompter.line({
      title: `Slow Down ${node} at ${at}`,
      prompt: 'Factor by which its work and messages take longer',
      value: '5',
      check,
    });
    if (factor === undefined) return undefined;
    const forUs = await duration(
      `Slow Down ${node} at ${at}`,
      'Length. Leave empty to slow it down until the end.',
      '',
      1,
      true,
    );
    return forUs === undefined
      ? undefined
      : { do: 'slow', node, atUs, factor: Number(factor), ...(forUs === 'nothing' ? {} : { untilUs: endUs(forUs) }) };
  }

  async function addOperation(): Promise<Gesture | NotApplicable | undefined> {
    const { model, nodes } = draft.scenario.world;
    const role = nodes.find(({ id }) => id === node)?.role ?? '';
    const offered = Object.entries(model.operations).filter(([, operation]) =>
      [operation.role, ...(operation.otherRoles ?? [])].includes(role),
    );
    if (offered.length === 0) return { no: `${node} is not a client, so it has no operations` };
    const title = `Add Operation of ${node} at ${durationLiteral(point.atUs)}`;
    const op = await prompter.pick(
      { title, placeHolder: 'Select an operation' },
      offered.map(([name, { summary }]) => ({ label: name, description: summary, value: name })),
    );
    if (op === undefined) return undefined;
    const args: { [name: string]: Plain } = {};
    const proposed = usedArguments(draft.scenario.world, node, op);
    for (const [name, spec] of Object.entries(model.operations[op]!.args)) {
      const value = await argument(title, name, { ...spec, default: proposed[name] } as ParamSpec);
      if (value === undefined) return undefined;
      if (value !== spec.default) args[name] = value;
    }
    return { do: 'add-operation', client: node, op, atUs: point.atUs, args };
  }

  async function argument(title: string, name: string, spec: ParamSpec): Promise<Plain | undefined> {
    const prompt = `${name}: ${spec.summary}`;
    switch (spec.type) {
      case 'duration': {
        const us = await duration(title, prompt, durationLiteral(spec.default), spec.min, false, spec.max);
        return us === 'nothing' ? undefined : us;
      }
      case 'integer':
      case 'number': {
        const fits = (text: string): boolean =>
          isBetween(text, spec.min, spec.max) && (spec.type === 'number' || Number.isInteger(Number(text)));
        const check = (text: string): string | undefined =>
          fits(text)
            ? undefined
            : `${spec.type === 'number' ? 'A number' : 'A whole number'} from ${spec.min} to ${spec.max}`;
        const text = await prompter.line({ title, prompt, value: String(spec.default), check });
        return text === undefined ? undefined : Number(text);
      }
      case 'boolean':
        return prompter.pick(
          { title, placeHolder: prompt },
          [spec.default, !spec.default].map((value) => ({ label: String(value), value })),
        );
      case 'choice':
        return prompter.pick(
          { title, placeHolder: prompt },
          [...new Set([spec.default, ...spec.choices])].map((value) => ({
            label: value,
            value,
            ...(value === spec.default ? { description: 'default' } : {}),
          })),
        );
      case 'text':
        return prompter.line({
          title,
          prompt,
          value: spec.default,
          check: (text) => (text.length <= spec.maxChars ? undefined : `At most ${spec.maxChars} characters`),
        });
    }
  }

  async function changeOperation(): Promise<Gesture | NotApplicable | undefined> {
    const operation = operationOf(trace, event);
    if (operation === undefined) return { no: 'this event is not an operation in the scenario’s workload' };
    if (command === 'removeOperation') return { do: 'remove-operation', operation };
    const { client, op, after, atUs: nowUs } = draft.scenario.world.workload[operation]!;
    const newUs = await duration(
      `Move ${op} of ${client}`,
      after === undefined ? 'New start time' : 'Delay after its event',
      durationLiteral(nowUs),
      0,
    );
    return typeof newUs === 'number' ? { do: 'move-operation', operation, atUs: newUs } : undefined;
  }

  /** Prompts for a duration in microseconds. Resolves to `nothing` if an optional value is left empty. */
  async function duration(
    title: string,
    prompt: string,
    value: string,
    minUs: number,
    optional = false,
    maxUs = MAX_UNTIL_US,
  ): Promise<number | 'nothing' | undefined> {
    const check = (text: string): string | undefined => {
      if (text.trim() === '' && optional) return undefined;
      const parsed = parseDuration(text.trim());
      if (!parsed.ok) return parseErrorOf(parsed);
      return parsed.value < minUs || parsed.value > maxUs
        ? `From ${durationLiteral(minUs)} to ${durationLiteral(maxUs)}`
        : undefined;
    };
    const text = await prompter.line({ title, prompt, value, check });
    if (text === undefined || check(text) !== undefined) return undefined;
    if (text.trim() === '') return 'nothing';
    const parsed = parseDuration(text.trim());
    return parsed.ok ? parsed.value : undefined;
  }
}

/** Returns the partitions to offer for a node, most likely first. */
export function partitionsAround(node: string, all: readonly string[]): readonly PickItem<Cut>[] {
  const others = all.filter((id) => id !== node);
  if (others.length === 0) return [];
  const rest = others.length === 1 ? others[0]! : 'everyone else';
  const partitions: PickItem<Cut>[] = [
    { label: `${node} ✂ ${rest}`, description: 'no messages in either direction', value: { groups: [[node], others] } },
    { label: `${node} ✕→ ${rest}`, description: `what ${node} sends is lost`, value: { from: [node], to: others } },
    {
      label: `${node} ←✕ ${rest}`,
      description: `what is sent to ${node} is lost`,
      value: { from: others, to: [node] },
    },
  ];
  if (others.length === 1) return partitions;
  for (const other of others) {
    partitions.push(
      {
        label: `${node} ✂ ${other}`,
        description: 'no messages between these two nodes',
        value: { groups: [[node], [other]] },
      },
      { label: `${node} ✕→ ${other}`, description: 'one way', value: { from: [node], to: [other] } },
      { label: `${node} ←✕ ${other}`, description: 'one way', value: { from: [other], to: [node] } },
    );
  }
  // Two-group splits: this node and its successors, up to half of all nodes.
  for (let size = 2; size <= all.length / 2; size++) {
    const start = all.indexOf(node);
    const side = Array.from({ length: size }, (_, k) => all[(start + k) % all.length]!);
    const rest = all.filter((id) => !side.includes(id));
    if (rest.length > 1)
      partitions.push({
        label: `${shortList(side)} ✂ ${shortList(rest)}`,
        description: 'two groups',
        value: { groups: [side, rest] },
      });
  }
  return partitions;
}

/** Returns the point at an event's own node and time. */
export function gesturePointOf(trace: Trace, event: number): GesturePoint {
  return { event, node: nodeOf(trace, event), atUs: trace.t[event]! };
}

export function shortList(names: readonly string[]): string {
  return names.length <= 4 ? names.join(', ') : `${names.slice(0, 3).join(', ')} and ${names.length - 3} more`;
}

function parseErrorOf(parsed: ReturnType<typeof parseDuration>): string | undefined {
  if (parsed.ok) return undefined;
  return `${parsed.message.slice(0, 1).toUpperCase()}${parsed.message.slice(1)}${parsed.suggestion === undefined ? '' : `; did you mean ${parsed.suggestion}?`}`;
}

function isBetween(text: string, min: number, max: number): boolean {
  const value = Number(text);
  return text.trim() !== '' && value >= min && value <= max;
}

export function lifelinePointOf(trace: Trace, event: number, { node, when }: NodeTarget): GesturePoint {
  return { event, node, atUs: changeTimeUs(trace, when), isExact: true };
}
