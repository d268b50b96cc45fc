/**
 * The fixed words that `describe` adds around an event's data, by kind. With them, a text search can usually be decided
 * from the kind alone, or from whether the event contains a word that no template has. A test keeps this table in sync
 * with the sentences.
 */
import type { EventKind } from '../../kernel/event';
import { LOSE_REASON_TEXTS } from '../labels/sentence';

interface Sentence {
  /** Fragments that occur in every sentence of the kind. All entries are in lower case. */
  readonly always: readonly string[];
  /** Words that occur in some sentences of the kind. */
  readonly sometimes: string;
}

export const SENTENCES: { readonly [K in EventKind]: Sentence } = {
  send: { always: [' sends ', ' to '], sometimes: 'a message' },
  deliver: { always: [' receives ', ' from '], sometimes: 'a message again which waited min ignores it' },
  lose: {
    always: [],
    sometimes: `never gets cannot send to a message from ${Object.values(LOSE_REASON_TEXTS).join(' ')}`,
  },
  'timer-set': { always: [' sets timer ', ' for '], sometimes: 'min' },
  timer: { always: [' timer ', ' fires'], sometimes: '' },
  'timer-cancel': { always: [' cancels timer '], sometimes: '' },
  crash: { always: [], sometimes: 'crashes loses power' },
  restart: { always: [' restarts'], sometimes: '' },
  pause: { always: [' is paused'], sometimes: '' },
  resume: { always: [' goes on'], sometimes: '' },
  partition: { always: [' network partition: '], sometimes: '' },
  heal: { always: [' partition healed: '], sometimes: '' },
  clock: { always: [' reads ', ' clock: '], sometimes: 'between and min' },
  'clock-set': {
    always: [' clock '],
    sometimes: 'jumps back forward by min to drifts by ppm no longer runs % slow fast',
  },
  disk: {
    always: [],
    sometimes: 'writes begins to sync syncs its disk renames to deletes loses what was not synced of not yet durable',
  },
  state: { always: [], sometimes: 'becomes sets nothing hidden fields' },
  vote: { always: [' in round '], sometimes: 'is told that votes for refuses its vote to' },
  quorum: { always: [' has ', ' of ', ' in round ', ', needs ', ': '], sometimes: 'quorum reached no quorum yet' },
  invoke: { always: [' invokes ', '('], sometimes: '' },
  return: { always: [' returns from ', '(', ': '], sometimes: 'nothing outcome unknown' },
  decide: { always: [' decides '], sometimes: '' },
  violation: { always: [' violates ', ': '], sometimes: '' },
  note: { always: [], sometimes: 'note: is times as slow is no longer slow' },
  begin: { always: [' begins '], sometimes: '' },
  end: { always: [' ends '], sometimes: 'its work fails' },
};

/** Returns whether every sentence of a kind contains the text. */
export function isInEverySentence(kind: EventKind, text: string): boolean {
  return SENTENCES[kind].always.some((fragment) => fragment.includes(text));
}

/** Returns the words that a sentence of this kind can contain without their being in the event's data. */
export function templateWordsOf(kind: EventKind): string {
  const { always, sometimes } = SENTENCES[kind];
  // A malformed event can add these words in place of a missing or invalid name or number.
  return `${always.join('')} ${sometimes} undefined nan infinity object`;
}
