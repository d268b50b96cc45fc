/** Recognises messages in the text of a log line: `a -> b: text`, “sent X to b”, “received X from a”. */
import { UNKNOWN_TYPE } from '../events/raw-event';

/** One end of a message, as its line states it. */
export interface Phrase {
  readonly kind: 'send' | 'deliver';
  /** The node at this end, if the phrase itself names it. */
  readonly self?: string | undefined;
  readonly peer: string;
  readonly type: string;
  /** A message id or sequence number. */
  readonly id?: string | undefined;
  readonly impliesDelivery?: boolean;
}

export interface ParsedText {
  readonly phrases: readonly Phrase[];
  /** The text before the first phrase, which may name the writer. */
  readonly head: string;
}

/** Words that form one name with the id after them, as in `Node 2`. */
const KIND_OF_NODE =
  '(?:[Nn]ode|[Pp]rocess|[Ss]erver|[Cc]lient|[Rr]eplica|[Pp]eer|[Ss]ite|[Ww]orker|[Hh]ost' +
  '|[Aa]cceptor|[Pp]roposer|[Ll]earner|[Ff]ollower|[Ll]eader|[Pp]articipant|NODE|PROCESS|SERVER|CLIENT)';
export const NAME =
  String.raw`((?:${KIND_OF_NODE} #?(?=[A-Za-z]*\d|[A-Z]\b|[b-z]\b))?` + String.raw`[\p{L}\p{M}\w.:@/-]*[\p{L}\p{M}\w])`;
const HAS_ARROW = /[-=]>|<[-=]|[→←]/;
/** Matches `a -> b: text` and its variants. */
const ARROW = new RegExp(
  String.raw`(?:^|[\s|])\[?${NAME}\]?\s*(-->|->|→|=>|<--|<-|←|<=)\s*\[?${NAME}\]?(?:\s*[:,]?\s+(.*))?$`,
  'u',
);
/** The verbs that state a message. A past form reports a fact, whereas another form may only announce an attempt. */
const VERB_FORMS: { readonly [K in Phrase['kind']]: { readonly past: string[]; readonly other: string[] } } = {
  send: { past: ['sent'], other: ['send', 'sends', 'sending'] },
  deliver: { past: ['received', 'got'], other: ['receive', 'receives', 'receiving', 'recv'] },
};
const formsOf = (kind: Phrase['kind']): string => Object.values(VERB_FORMS[kind]).flat().join('|');
/** Matches a verb. The group is set for a send. */
const VERB = new RegExp(String.raw`\b(?:(?:re-?)?(${formsOf('send')})|${formsOf('deliver')})\b`, 'i');
const PAST = new RegExp(`(?:${[...VERB_FORMS.send.past, ...VERB_FORMS.deliver.past].join('|')})$`, 'i');
/** Matches a line that may have a message. It is cheap enough to search a long text. */
export const MESSAGE_MARKER = new RegExp(String.raw`${VERB.source} [^\n]{0,200}?\b(?:to|from) \S|\w (?:->|→) \w`, 'gi');
const VERBS = new RegExp(VERB.source, 'gi');
const QUOTED_NAME = String.raw`(?:the\s+)?[/['"(<]?${NAME}[\]'")>]?`;
const TO = new RegExp(String.raw`(?:\s[Ff]rom\s+${QUOTED_NAME})?\s(?:[Tt]o|TO):?\s+${QUOTED_NAME}`, 'u');
const FROM = new RegExp(String.raw`\s(?:[Ff]rom|FROM):?\s+${QUOTED_NAME}`, 'u');
const NEXT_PEER = new RegExp(String.raw`^(?:,? and |, ?)${NAME}(?=$|[,.]| and )`, 'u');
const ID = /\b(?:(?:msg|message|req|request)[_ -]?)?(?:id|seq|seqno)(?:\s*[=:#]\s*([\w-]+)|\s+(\d+))/i;
/** Receivers that are a group and not a node. */
const GROUP = /^(?:all|every(?:one|body)?|each|others?|peers|nodes|replicas|followers|neighbou?rs|cluster|an?(?= ))$/i;

const CLAUSE_START = /[,;:.!?]\s|\s(?:and|so|but|then|-+)\s/;
/** Denies the verb that follows in the same clause. */
const NEGATION = /\b(?:not|never|cannot|no|nothing|without|last|since|(?:[cw]|sh)ould have)\b|\bbe\s*$|n['’]t\b/i;
/** Denies a verb that is not in the past tense: “failed to send”, but not “Error received”. */
const NON_EVENT = new RegExp(
  String.raw`\b(?:fail\w*|errors?|exception|unable|refus\w+|(?<!election )time(?:d ?)?out` +
    String.raw`|wait\w*|expect\w*|skip\w*|stop\w*|should|would|will|must|ready)\b`,
  'i',
);
const FAILURE =
  String.raw`fail(?:ed|ure|s)?|error|timed out|timeout|refused` +
  String.raw`|unreachable|broken pipe|connection reset|no route`;
const FAILS_AFTER = new RegExp(String.raw`^[^,;]{0,60}?\b(?:${FAILURE})\b(?![=:]\s*(?:\d|<?nil|null|none|false))`, 'i');
const DENIED_AFTER = /^\s+(?:has |was )?(?:failed|timed out)\b|\bago\b/i;
const EMPTY_TYPE = /^(?:no \S|[Nn]othing\b|0 )/;
/** Matches a remark that a message did not arrive. */
export const LOSS = new RegExp(
  String.raw`\b(?:lost|drop(?:ped|s)?|discarded|failed|timed out|refused|unreachable|undeliver\w+` +
    String.raw`|(?:not|never) (?:be )?(?:sent|deliver|receiv|arriv)\w*)\b`,
  'i',
);

/** Tokens allowed before a message arrow: a time, a log level or a logger name. This excludes `state: a -> b`. */
const BEFORE_ARROW = /^(?:[\d:.,/TZ+-]*|[A-Z]{2,8}:?|[\w-]+(?:\.[\w-]+)+:?)$/;
/** State names. An arrow between two of them is a transition, not a message. */
const STATES = new RegExp(
  String.raw`^(?:follower|candidate|leader|learner|open|closed|half.?open|idle|running|stopped|started|pending|active` +
    String.raw`|inactive|up|down|true|false|new|ready|done|failed|healthy|unhealthy|null|none|connected|disconnected)$`,
  'i',
);

/** Only this much of a line is searched, and only this many verbs are tried. */
const MAX_CHARS = 4000;
const MAX_VERBS = 4;

/** Returns the messages in a text without a logger prefix, or undefined if it has none. */
export function parsePhrases(fullText: string): ParsedText | undefined {
  const text = fullText.slice(0, MAX_CHARS);
  return (HAS_ARROW.test(text) ? parseArrow(text) : undefined) ?? parseVerbs(text);
}

/** True if the text says that a message was not sent or not received. */
export function deniesMessage(text: string): boolean {
  const verb = VERB.exec(text);
  return verb !== null && isDenied(text.slice(0, verb.index), verb[0], text.slice(verb.index + verb[0].length));
}

export function isChangeOfState(from: string, to: string): boolean {
  return STATES.test(from) && STATES.test(to);
}

function parseArrow(text: string): ParsedText | undefined {
  const match = ARROW.exec(text);
  if (match === null) return undefined;
  const [, name = '', arrow = '', peer = '', label = ''] = match;
  // A name can end in a hyphen only if it took one from `-->`.
  const self = name.replace(/-$/, '');
  const before = text
    .slice(0, match.index)
    .replace(/\[[^[\]]*\]/g, ' ')
    .split(/[\s|]+/);
  const type = label.trim();
  // A message arrow starts the text, has a label, and is not a state transition.
  if (type === '' || !before.every((word) => BEFORE_ARROW.test(word)) || isChangeOfState(self, peer)) return undefined;
  if (deniesMessage(type)) return undefined;
  const id = idIn(type);
  const phrase: Phrase = /^[<←]/.test(arrow)
    ? { kind: 'deliver', self, peer, type, id }
    : { kind: 'send', self, peer, type, id, impliesDelivery: !LOSS.test(type) };
  return { phrases: [phrase], head: '' };
}

function parseVerbs(text: string): ParsedText | undefined {
  const phrases: Phrase[] = [];
  let head: string | undefined;
  let start = 0;
  for (let tried = 0, at = 0; tried < MAX_VERBS; tried++) {
    VERBS.lastIndex = at;
    const verb = VERBS.exec(text);
    if (verb === null) break;
    at = VERBS.lastIndex;
    const kind = verb[1] === undefined ? 'deliver' : 'send';
    const after = text.slice(at);
    const end = (kind === 'send' ? TO : FROM).exec(after);
    if (end === null) continue;
    const object = after.slice(0, end.index).replace(/^:/, '').trim();
    // The preposition belongs to a later verb.
    if (VERB.test(object) && VERB.test(object.split(CLAUSE_START).slice(1).join(' '))) continue;
    let before = text.slice(start, verb.index);
    const rest = after.slice(end.index + end[0].length);
    const tail = rest.slice(0, VERB.exec(rest)?.index);
    start = at = text.length - rest.length;
    const peer = end.at(-1)!;
    if (isDenied(before, verb[0], tail) || EMPTY_TYPE.test(object) || GROUP.test(peer)) continue;
    let type = typeOf(object);
    // The passive voice puts the type first: “READ message received from b”.
    const passive = object === '' && isPast(verb[0]) && kind === 'deliver' ? PASSIVE.exec(before) : null;
    if (passive !== null) [type, before] = [passive[1]!, `${before.slice(0, passive.index)} ${passive[1]}`];
    const payload = /^:\s+(.+)/.exec(tail)?.[1];
    if (payload !== undefined && (passive !== null || type === UNKNOWN_TYPE)) type = payload.trim();
    head ??= before;
    const phrase: Phrase = {
      kind,
      self: kind === 'send' ? end[1] : undefined,
      peer,
      type,
      id: idIn(`${object} ${tail}`),
    };
    phrases.push(phrase);
    if (rest === '') break;
    if (kind === 'send') for (const other of furtherPeers(peer, tail)) phrases.push({ ...phrase, peer: other });
  }
  // A grown array reserves spare slots, which would add up over a million lines.
  return head === undefined ? undefined : { phrases: phrases.slice(), head };
}

const PASSIVE = /(?:^|\s)(\S+)\s+(?:(?:message|request|response)\s+)?(?:was\s+)?$/i;

/** Returns the other receivers in “to n2, n3 and n4”. They must have the form of the first. */
function furtherPeers(first: string, tail: string): string[] {
  const peers: string[] = [];
  const formOf = (name: string): string => name.replace(/\d+/g, '0');
  for (let rest = tail, next = NEXT_PEER.exec(rest); next !== null; next = NEXT_PEER.exec(rest)) {
    if (formOf(next[1]!) !== formOf(first)) break;
    peers.push(next[1]!);
    rest = rest.slice(next[0].length);
  }
  return peers;
}

function isPast(verb: string): boolean {
  return PAST.test(verb);
}

function isDenied(before: string, verb: string, after: string): boolean {
  const clause = CLAUSE_START.test(before) ? before.split(CLAUSE_START).at(-1)! : before;
  if (NEGATION.test(clause) || DENIED_AFTER.test(after)) return true;
  return !isPast(verb) && (NON_EVENT.test(clause) || FAILS_AFTER.test(after));
}

function idIn(text: string): string | undefined {
  const match = ID.exec(text);
  return match?.[1] ?? match?.[2];
}

function typeOf(words: string): string {
  return (
    words.replace(/^(?:an?|the)\s+/i, '').replace(/(?:\s+(?:request|message|response|reply))+$/i, '') || UNKNOWN_TYPE
  );
}
