/** The interface between the figure index and the reader of one figure, and helpers that the readers share. */
import { firstWhere } from '../../base/structures/binary-search';
import { countText } from '../../base/wording/count';
import { valueAtPath } from '../labels/phrases';
import { isStateReset, statesOf } from '../state/state-index';
import { KIND } from '../trace';
import type { EventDetails, Figure, Names, Trace } from '../trace';
import type { Box, FigureData, FigureHead, Heading } from './data';
import { wordsOf } from './declared';
import { listOf } from './values';
import type { Values } from './values';

export interface FigureReader {
  /** Is called for every event of the given kinds, in order. */
  read(event: number): void;
  readonly kinds: readonly number[];
  /** Returns the content after an event that has been read, or undefined if there is nothing to draw. */
  at(step: number, viewer: Viewer): FigureData | undefined;
}

/** Who looks at a figure. Only an observer sees that a value is stale or missing. With `node`, only its data is shown. */
export interface Viewer {
  readonly isObserver: boolean;
  readonly node?: number | undefined;
}

/** The small form of a figure at the event that changes it. */
export interface LaneChange {
  readonly event: number;
  /** Distinguishes the rows or keys of one figure. A later change of the same part replaces an earlier one. */
  readonly part: number;
  readonly boxes: readonly Box[];
  /** True for a new value, which belongs to the story. */
  readonly isNew: boolean;
  /** The key of a cell, unless its value needs no name. */
  readonly key?: string | undefined;
  /** Default: on the lane. */
  readonly place?: 'arrow' | undefined;
  /** Set if the boxes are entries of a list. */
  readonly list?: ListContext | undefined;
}

/** The list that contains the changed entries, for a text that is read without the earlier changes. */
export interface ListContext {
  readonly length: number;
  /** The positions of the first and the last changed entry, or -1 if the change only removes entries. */
  readonly first: number;
  readonly last: number;
  /** True if all changed entries are new. */
  readonly isAddition: boolean;
  /** All entries, if the list has at most `MAX_SHORT_LIST`, or `MAX_WHOLE_LIST` if it is a state field. */
  readonly whole?: readonly Box[] | undefined;
}
export const MAX_SHORT_LIST = 3;
/** Max length of a list that a sequence diagram shows whole, if that list is the result. */
export const MAX_WHOLE_LIST = 5;

export type Emit = (change: LaneChange) => void;

/** Maximum number of nodes in the large form. */
const MAX_NODES = 12;

export function plain(text: string): Box {
  return { text, look: 'plain' };
}

/** Returns the indices of the nodes with one of these roles, or of all nodes. */
export function nodesOf({ header }: Trace, role: Names | undefined): readonly number[] {
  const roles = listOf(role);
  return header.nodes.flatMap((node, index) => (role === undefined || roles.includes(node.role ?? '') ? [index] : []));
}

/** Returns a test of whether a node has one of these roles. It also covers nodes that a recording adds later. */
export function hasRole(trace: Trace, role: Names | undefined): (node: number) => boolean {
  const roles = listOf(role);
  return (node) => role === undefined || roles.includes(trace.header.nodes[node]!.role ?? '');
}

/** Limits a list of nodes to those that the viewer sees and that fit. */
export function visibleNodes(
  nodes: readonly number[],
  viewer: Viewer,
): { readonly nodes: readonly number[]; readonly omitted: string | undefined } {
  const seen = viewer.node === undefined ? nodes : nodes.filter((node) => node === viewer.node);
  const rest = seen.length - MAX_NODES;
  return { nodes: seen.slice(0, MAX_NODES), omitted: rest > 0 ? countText(rest, 'more node') : undefined };
}

/** Returns the fields of a node's state after an event. Each is read once. */
export function stateValues(trace: Trace, node: number, step: number): Values {
  const states = statesOf(trace);
  if (states.length <= step) states.update(step + 1 - states.length);
  const cache = new Map<string, ReturnType<Values>>();
  return (name) => {
    if (!cache.has(name)) cache.set(name, states.valueAt(node, name, step));
    return cache.get(name);
  };
}

/** Returns a test of whether a state event sets or removes a field that one of these paths starts with. */
export function setsAny(trace: Trace, paths: readonly (string | false | undefined)[]): (event: number) => boolean {
  const fields = [...new Set(paths.flatMap((path) => (typeof path === 'string' ? [path.split('.')[0]!] : [])))];
  return (event) => {
    const { set } = trace.detail(event) as EventDetails['state'];
    if (fields.some((field) => Object.hasOwn(set, field))) return true;
    if (!isStateReset(trace, event)) return false;
    const before = stateValues(trace, trace.node[event]!, event - 1);
    return fields.some((field) => before(field) !== undefined);
  };
}

/** Returns the body of a sent or delivered message. */
export function bodyOf(trace: Trace, event: number): EventDetails['send']['body'] | undefined {
  const send = trace.kind[event] === KIND.send ? event : trace.partner[event]!;
  return send >= 0 && trace.kind[send] === KIND.send ? (trace.detail(send) as EventDetails['send']).body : undefined;
}

/** Returns a node's name, with its status or with the role that it has taken and its round. */
export function headingOf(trace: Trace, node: number, step: number, viewer: Viewer): Heading {
  const values = stateValues(trace, node, step);
  const { id, role, status } = statesOf(trace).nodeAt(node, step);
  if (status === 'crashed' && viewer.node === undefined) return { name: id, detail: 'down', down: true };
  const scenarioRole = trace.header.nodes[node]!.role ?? '';
  const round = trace.header.show?.bands?.[scenarioRole]?.round;
  const number = round && valueAtPath(round.field, values);
  const parts = [
    ...(role === scenarioRole || role === id ? [] : [role]),
    ...(typeof number === 'number' ? [`${round!.word} ${number}`] : []),
  ];
  return { name: id, detail: parts.join(', ') };
}

export function headOf(figure: Figure): FigureHead {
  return { title: figure.title, caption: figure.caption ?? '', words: wordsOf(figure) };
}

/** Returns the number of entries at or before an event, in a list that is sorted by event. */
export function countUpTo(list: readonly { readonly event: number }[], event: number): number {
  return firstWhere(0, list.length, (i) => list[i]!.event > event);
}
