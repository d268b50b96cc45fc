/** Builds the events of a sequence diagram from its statements. Line order is event order, and there are no times. */
import type { ArrowStyle, AuthoredLine, AuthoredStep, NotePlace } from '../../trace/authored';
import type { RawEvent } from '../events/raw-event';
import type { AuthoredParticipant } from '../../trace/authored-diagram';
import { NAMED_ENTITIES } from './entities';

/** A statement that starts, divides or ends a block. A `frame` affects only the appearance, but also has an end. */
export type BlockMarker = 'start' | 'frame' | 'divider' | 'end';

/** A line of a diagram, with its 1-based number in the file. */
export interface SourceLine {
  readonly number: number;
  readonly text: string;
}

/** A line can have several statements, and a statement can have several lines. `number` is its first line. */
export interface Statement extends SourceLine {
  readonly marker?: BlockMarker | undefined;
  /** True if the statement starts a multi-line construct that has no end. */
  readonly isUnclosed?: boolean;
  readonly step?: AuthoredStep;
}

export interface Interpreter {
  /** Adds a statement that is no block marker to a sequence. Returns false if it is not understood. */
  add(statement: Statement): boolean;
  /** Returns a warning about a statement that is understood, but is probably a mistake. */
  doubt?(statement: Statement): string | undefined;
  /** Present if the dialect's boxes are blocks. Receives each block marker. */
  mark?(statement: Statement): void;
  /** Present if the meaning of a statement depends on the earlier ones. */
  checkpoint?(): Checkpoint;
}

/** The state of an interpreter. */
export interface Checkpoint {
  readonly openRequests: number;
  restore(): void;
}

/** `from` and `to` are participant ids, which may differ from the displayed names. */
export interface Message {
  readonly from: string;
  readonly to: string;
  readonly text: string;
  readonly isLost?: boolean;
  readonly arrow: ArrowStyle;
}

/** How a message or a note is drawn. */
export interface Appearance extends Pick<AuthoredLine, 'side' | 'signCount' | 'signCaption' | 'valueTexts' | 'signs'> {
  /** The text as the source has it. */
  readonly text: string;
  readonly arrow?: ArrowStyle | undefined;
  /** The lane at the head of an arrow without an arrival. */
  readonly receiver?: string;
  /** The lanes of a note, unless it is on the lane of its event. */
  readonly over?: readonly string[] | 'all' | undefined;
}

/** The end of a participant. It is no event, because stored notes and links count the events. */
interface Destruction {
  readonly lane: string;
  /** The number of events before it. */
  readonly position: number;
}

export interface SequenceBuilder {
  readonly events: readonly RawEvent[];
  /** By the index of the send or the note, ascending. */
  readonly appearances: ReadonlyMap<number, Appearance>;
  /** The lane of each participant id, in order of declaration. */
  readonly laneById: ReadonlyMap<string, string>;
  /** Declares a participant and returns its lane. Two participants with the same name get two lanes. */
  participant(id: string, name?: string): string;
  /** The shape and the box of each declared participant, by lane. */
  readonly declarations: ReadonlyMap<string, AuthoredParticipant>;
  declare(id: string, name: string | undefined, shape: string): void;
  /** The lines of each name that has line breaks, by lane. */
  readonly nameLines: ReadonlyMap<string, readonly string[]>;
  /** The side of each lane that stands for an edge of the diagram. */
  readonly edges: ReadonlyMap<string, NotePlace['side']>;
  /** The first call for a participant decides its side. */
  placeAtEdge(id: string, side: NotePlace['side']): void;
  readonly destructions: readonly Destruction[];
  /** `with-next-message` applies only if the participant sends or receives that message. */
  destroy(id: string, when: 'now' | 'with-next-message'): void;
  /** Starts a box around the next declared participants, or ends it. */
  setBox(box: AuthoredParticipant['box']): void;
  message(message: Message): void;
  activate(id: string, name?: string): void;
  /** Ends the participant's innermost activation. Returns false if it has none. */
  deactivate(id: string): boolean;
  /** Adds a note to a participant's lane, by default to that of the last sender. `over` has participant ids. */
  note(text: string, id?: string, appearance?: Partial<Appearance>): void;
}

export function createSequenceBuilder(declared: SequenceBuilder['laneById'] = new Map()): SequenceBuilder {
  const laneById = new Map(declared);
  const lanes = new Set(declared.values());
  const events: RawEvent[] = [];
  const activations = new Map<string, RawEvent[]>();
  const appearances = new Map<number, Appearance>();
  const declarations = new Map<string, AuthoredParticipant>();
  const nameLines = new Map<string, readonly string[]>();
  const edges = new Map<string, NotePlace['side']>();
  const destructions: Destruction[] = [];
  const awaitingMessage: { readonly lane: string; position: number }[] = [];
  let box: AuthoredParticipant['box'];
  let lastSender: string | undefined;
  let works = 0;
  let messages = 0;
  const participant = (id: string, name = id): string => {
    const existing = laneById.get(id);
    if (existing !== undefined) return existing;
    const plain = labelText(name) || id;
    let lane = lanes.has(plain) ? `${plain} (${id})` : plain;
    while (lanes.has(lane)) lane += '′';
    laneById.set(id, lane);
    lanes.add(lane);
    if (lane === plain && paragraphsOf(name).length > 1) nameLines.set(lane, paragraphsOf(name));
    return lane;
  };
  return {
    events,
    appearances,
    laneById,
    participant,
    declarations,
    declare(id, name, shape) {
      const lane = participant(id, name);
      const earlier = declarations.get(lane);
      declarations.set(lane, { shape: earlier?.shape ?? shape.toLowerCase(), box: box ?? earlier?.box });
    },
    nameLines,
    edges,
    placeAtEdge(id, side) {
      if (!edges.has(participant(id))) edges.set(participant(id), side);
    },
    destructions,
    destroy(id, when) {
      const lane = laneById.get(id);
      if (lane === undefined) return;
      const destruction = { lane, position: events.length };
      destructions.push(destruction);
      if (when === 'with-next-message') awaitingMessage.push(destruction);
    },
    setBox: (next) => void (box = next),
    message({ text, arrow, isLost = false, ...ids }) {
      const [from, to] = [participant(ids.from), participant(ids.to)];
      const type = labelText(text) || 'message';
      const key = `m${++messages}`;
      appearances.set(events.length, { text, arrow });
      events.push(
        { node: from, kind: 'send', detail: { to, type, body: {} }, key },
        isLost
          ? { node: to, kind: 'lose', detail: { reason: 'dropped', to, type }, key }
          : { node: to, kind: 'deliver', detail: { from, type }, key },
      );
      lastSender = from;
      for (const destruction of awaitingMessage.splice(0))
        if (destruction.lane === from || destruction.lane === to) destruction.position = events.length;
    },
    activate(id, name = '') {
      const detail = { work: ++works, name: labelText(name) || 'work' };
      const begin: RawEvent = { node: participant(id), kind: 'begin', detail };
      events.push(begin);
      if (!activations.has(id)) activations.set(id, []);
      activations.get(id)!.push(begin);
    },
    deactivate(id) {
      const begin = activations.get(id)?.pop();
      if (begin === undefined) return false;
      const detail = { work: begin.detail['work'], status: 'ok' };
      events.push({ node: begin.node, kind: 'end', detail, cause: begin });
      return true;
    },
    note(text, id, { over, ...appearance } = {}) {
      const node = id === undefined ? (lastSender ?? lanes.values().next().value) : participant(id);
      if (node === undefined) return;
      const overLanes = over === 'all' ? over : over?.flatMap((each) => laneById.get(each) ?? []);
      appearances.set(events.length, { text, ...appearance, over: overLanes });
      events.push({ node, kind: 'note', detail: { text: labelText(text) } });
    },
  };
}

const LINE_BREAK = /<br\s{0,3}\/?>|\\n/gi;

/** Like `labelText`, but splits the text at its line breaks. */
export function paragraphsOf(text: string): string[] {
  const paragraphs = unquoted(text).split(LINE_BREAK).map(decoded);
  return paragraphs.filter((paragraph) => paragraph !== '');
}

export function sideOf(word: string | undefined): NotePlace['side'] {
  return (['left', 'right'] as const).find((side) => side === word?.toLowerCase());
}

/** Removes line breaks and surrounding quotes, and decodes entities: Mermaid's `#38;` and HTML's `&amp;`. */
export function labelText(text: string): string {
  return decoded(unquoted(text.replace(LINE_BREAK, ' ')));
}

function unquoted(text: string): string {
  return text.trim().replace(/^"([^"]*)"$/, '$1');
}

function decoded(text: string): string {
  return text
    .replace(/(?:&?#|&(?=[a-z]))(\w{1,8});/g, (entity, name: string) => {
      if (!/^\d+$/.test(name)) return NAMED_ENTITIES.get(name) ?? entity;
      return Number(name) <= 0x10ffff ? String.fromCodePoint(Number(name)) : entity;
    })
    .replace(/\u00a0/g, ' ')
    .trim();
}
