/** Prevents a line break at the hyphen of a name such as “follower-2”. The characters stay, for search and copy. */
import { html } from 'lit';
import type { TemplateResult } from 'lit';

/** The length is limited, so that a name fits in a narrow column. */
const NUMBERED_NAME = /(?<![\p{L}\d-])(\p{L}{1,16}-(?:\d{1,3}|\p{L}))(?![\p{L}\d-])/gu;
/** A tag, or a whole element whose content must stay as it is. */
const MARKUP = /(<svg\b.*?<\/svg>|<pre\b.*?<\/pre>|<[^>]*>)/s;

export function withWholeNames(text: string): (string | TemplateResult)[] {
  const parts = text.split(NUMBERED_NAME);
  return parts.map((part, index) => (index % 2 === 0 ? part : html`<span class="whole-name">${part}</span>`));
}

/** Takes HTML whose text and attributes are escaped. */
export function htmlWithWholeNames(source: string): string {
  const wrapNames = (text: string): string => text.replace(NUMBERED_NAME, '<span class="whole-name">$1</span>');
  const parts = source.split(MARKUP);
  return parts.map((part, index) => (index % 2 === 0 ? wrapNames(part) : part)).join('');
}
