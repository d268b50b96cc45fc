/** One place where a span or a log record has an identifier. */
import type { Identifier } from '../../trace/identifier';

export interface Mention extends Identifier {
  /**
   * A `field` has a name that does not end like `id`, so its value may be a mere property, such as a colour. A `guess`
   * is a word of a key that may as well be a constant.
   */
  readonly place: 'path' | 'key' | 'condition' | 'id-field' | 'field' | 'guess';
}

/** A value has no white space. The others are what sanitizers and programs write in place of a value. */
const VALUE = /^(?!(?:\?|\*+|-|null|undefined|true|false|none|nil|redacted)$)\S{1,128}$/i;

export function namesEntity({ place }: Mention): boolean {
  return place !== 'field' && place !== 'guess';
}

/** Returns whether the identifier selects what a call reads or writes. */
export function isAddress({ place }: Mention): boolean {
  return place === 'path' || place === 'key' || place === 'condition';
}

export function addMention(mentions: Mention[], kind: string, value: string, place: Mention['place']): void {
  if (VALUE.test(value)) mentions.push({ kind, value, place });
}
