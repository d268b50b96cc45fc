/** Decides how much a block of study notes is about each name in it. */
import { COMMON_TERMS } from './relevance';
import { isProse, isTitle } from './study-blocks';
import type { StudyBlock } from './study-blocks';
import type { Mention } from './topic-matcher';

/**
 * - `title`: the name is the title of a section.
 * - `label`: it is the label of a definition, as in “Write skew: …”.
 * - `subject`: it is emphasized, or starts the text.
 * - `defined`: a sentence introduces it, as in “This is called write skew”.
 * - `passing`: the text only uses it.
 * - `listed`: it is one of several names in an emphasized list.
 */
type Prominence = 'title' | 'label' | 'subject' | 'defined' | 'passing' | 'listed';

export interface PassageMention extends Mention {
  readonly prominence: Prominence;
}

/** A sentence that starts with a name, or with one word such as “The” or “Answer:” and the name, is about it. */
const SENTENCE_START = /^[^\p{L}\p{N}]*(?:(?:an?|the|in|with|under|при|в|a:|answer:|ответ:)\s+[^\p{L}\p{N}]*)?$/iu;
const ITALIC = /(?<![\w*])\*[^*\s][^*]*\*(?!\*)|(?<![\p{L}_])_[^_\s][^_]*_(?![\p{L}_])/gu;
const COMMA = /^[\s*_)]*(?:\([^()\s]*(?: [^()\s]*)?\))?,(?: and| or)?[\s*_]*$/i;
const LABEL_END = /^[\s*_`]*(?:\([^()]*\)[\s*_]*)?(?::|[-–—]\s)/;
const SENTENCE_END = /[.!?]\s/;
const MAX_TOPICS_PER_SENTENCE = 3;
/** The cues are searched in this much text before a name. */
const CUE_CHARS = 60;

const cueOf = (cues: string): RegExp => new RegExp(`(?<![a-zа-я])(?:${cues})(?: an?| the)?[\\s*_"“«'\`[]+$`, 'i');
const COMPARISON = cueOf(
  'than(?: with| in)?|unlike|similar to|compared (?:to|with)|instead of|in contrast (?:to|with)|as opposed to|' +
    'without|без|confused? with|same as|different from|чем(?: при| в| у)?|в отличи[еи] от|по сравнению с|вместо|похож[а-я]* на|путать с',
);
const REFERENCE = cueOf('see|such as|e\\.g\\.,?|(?:will|ll) (?:cover|discuss|explore)|см\\.|так[а-я]+ как');
const DEFINITION = cueOf(
  'called|calls? (?:this|it)|known as|referred to as|назы[а-я]+|названи[а-я]+|известн[а-я]+ как',
);
/** Matches the text before a synonym. A list of synonyms can be longer than `CUE_CHARS`. */
const SYNONYMS =
  /(?<![a-zа-я])(?:called|known as|a\.?k\.?a\.?|synonyms?|назы[а-я]+|синоним[а-я]*|он[ао]? же)[\s:][^.;]{0,200}$/i;
/** Matches the text after a product's own word for a concept, as in “vnode in Cassandra”. */
const IN_PRODUCT = /^[*_`"”»)]*\s(?:in|в)\s[*_]*[A-Z]/;

/** `text` is the input of the matcher. Omits the names that the block only compares, cites or lists. */
export function withProminence(mentions: readonly Mention[], text: string, block: StudyBlock): PassageMention[] {
  const follows = (cue: RegExp, { start }: Mention): boolean =>
    cue.test(text.slice(Math.max(0, start - CUE_CHARS), start));
  const asides = mentions.filter(
    (each) => follows(COMPARISON, each) || follows(REFERENCE, each) || isListedSynonym(each, text),
  );
  const own = mentions.filter(
    (each, k) =>
      !asides.some((aside) => isWithin(each, aside) || isAbbreviationOf(each, aside, text)) &&
      !mentions.slice(0, k).some((better) => isReplacedBy(each, better)),
  );
  if (own.length === 0) return [];
  const isSentence = isProse(block);
  // Italics are also used for stress, so they mark the subject only in a text without another one.
  const italic = own.some(isLeading) ? undefined : own.find((mention) => isItalic(mention, text));
  return own
    .map((mention): PassageMention => ({ prominence: prominenceOf(mention), ...mention }))
    .filter((mention) => mention.prominence !== 'passing' || !(isInEnumeration(mention) || isListed(mention)));

  function prominenceOf(mention: Mention): Prominence {
    if (isTitle(block)) return mention.isWholeItem ? 'title' : 'subject';
    if (isAtStart(mention) && LABEL_END.test(text.slice(mention.end))) return 'label';
    if (isSentence && isListed(mention) && !isAtStart(mention)) return mention.isSubject ? 'listed' : 'passing';
    if (isLeading(mention) || mention === italic) return 'subject';
    const isInParentheses = text[mention.start - 1] === '(' && text[mention.end] === ')';
    return (isInParentheses && !isCommon(mention)) || isItalic(mention, text) || follows(DEFINITION, mention)
      ? 'defined'
      : 'passing';
  }

  function isLeading(mention: Mention): boolean {
    if (isAtStart(mention)) return true;
    return mention.isSubject && (mention.isWholeItem || isSentence || !isCommon(mention));
  }

  function isAtStart({ start }: Mention): boolean {
    return SENTENCE_START.test(text.slice(0, start));
  }

  function isInEnumeration(mention: Mention): boolean {
    const inSentence = own.filter((other) => !SENTENCE_END.test(textBetween(mention, other)));
    return new Set(inSentence.map(({ scenarios }) => scenarios[0])).size > MAX_TOPICS_PER_SENTENCE;
  }

  function isListed(mention: Mention): boolean {
    return own.some((other) => other.name.term !== mention.name.term && COMMA.test(textBetween(mention, other)));
  }

  function textBetween(a: Mention, b: Mention): string {
    return text.slice(Math.min(a.end, b.end), Math.max(a.start, b.start));
  }
}

export function isProminent({ prominence }: PassageMention): boolean {
  return prominence === 'title' || prominence === 'label' || prominence === 'subject';
}

export function isCommon({ name }: Mention): boolean {
  return COMMON_TERMS.has(name.term ?? '');
}

/** A better name replaces an incomplete one, and another topic's name within its words. */
function isReplacedBy(mention: Mention, better: Mention): boolean {
  const { term, text } = better.name;
  if (term === undefined || term === mention.name.term) return false;
  if (!isWithin(mention, better)) return mention.isIncomplete && !better.isIncomplete;
  return mention.name.term === undefined || text !== mention.name.text;
}

/** Recognizes “vnode” in “also called shard in MongoDB, vnode in Cassandra” and in “(also called shard or vnode)”. */
function isListedSynonym({ start, end }: Mention, text: string): boolean {
  const before = text.slice(0, start);
  const list = SYNONYMS.exec(before)?.[0] ?? '';
  if (!/(?:,|\s(?:and|or|и|или))(?: an?)?[\s*_"“«`]+$/.test(list)) return false;
  const isInParentheses = before.lastIndexOf('(') > before.lastIndexOf(')');
  return isInParentheses || IN_PRODUCT.test(text.slice(end));
}

function isWithin(inner: Mention, outer: Mention): boolean {
  return outer.start <= inner.start && inner.end <= outer.end;
}

/** Recognizes “2PC” in “two-phase commit (2PC)”. */
function isAbbreviationOf(mention: Mention, previous: Mention, text: string): boolean {
  return /^[\s*_]*\($/.test(text.slice(previous.end, mention.start));
}

function isItalic({ start, end }: Mention, text: string): boolean {
  return [...text.matchAll(ITALIC)].some(({ 0: part, index }) => index < end && start < index + part.length);
}
