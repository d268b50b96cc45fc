/** Finds the first segment of a name that looks like a value: a number, an address, a token or an argument. */
import { hasToken } from '../trace/labels/log-line';

/** Three digits in one segment, or in a group such as `555-01` or `1.2.3`. */
const DIGITS = /\p{Nd}(?:(?:\p{L}*|[^\p{L}\p{Nd}\s/]+)\p{Nd}){2}/u;
/** The option of a command, and the word after the label of a secret. */
const ARGUMENT =
  /(?<=^|\s)--?\p{L}|(?<=(?:[Pp]ass(?:word|wd|phrase)|pwd|[Ss]ecret|[Tt]oken|[Пп]ароль|[Тт]окен):\s*)(?!(?<=:):)\S|(?<=(?:^|\s)(?:Bearer|AUTH)\s+)\S/u;
/** These signs make their whole word a value. The parameters of a route, as in `/@:user` or `{page=1}`, are none. */
const VALUE_SIGN = /[%"'`“”«»‘’＠\p{Cc}\p{Cf}](?<!\s)|@(?![:{<[])|(?<!\{\w+)=/u;
/** The host of a URL, and the names of standards. Their digits are no values. */
const PUBLIC_PART =
  /(?:(?<=:\/\/)[\w.-]+|\blocalhost)(?::\d{1,5})?(?=[/\s]|$)|(?:[Ss]ha|SHA|[Aa]es|AES)-?(?:128|256|384|512)(?!\d)|(?<![A-Za-z\d])(?:[Xx]509|[Ee]d25519)(?!\d)/g;

const WORD = /^(?:[A-Z]?[a-z]+|[A-Z]+)$/;
/** For each letter from `a` to `z`, the letters that often follow it in English words and in technical names. */
const FOLLOWERS = `bcdfgiklmnprstuvwyz aeilorsu acehiklorstuy abdegilorsu abcdefgilmnopqrstuvwxy aefilortuy aeghilnorsu
  aeiortu abcdefgklmnoprstvxz aeosu aeios adeilostuy abeilmopqsu acdefgiklmnoprstuvy abcdfgiklmnoprstuvw acehiloprstu lu
  acdefgiklmnoprstuvy acefhiklmnopqstuwy acehilmoprstuy abcdefgilmnprst aeio aehinors ceipt eimnps aeo`.split(/\s+/);
/** About 60 % of the pairs of random letters are rare, and hardly any in a word. An abbreviation has a few. */
const MIN_RARE_SHARE = 0.4;
const MIN_RARE_PAIRS = 4;

/** Returns the index at which the segment of the first value starts, or -1. */
export function firstValueIndex(name: string): number {
  const text = name.replace(PUBLIC_PART, (part) => 'e'.repeat(part.length));
  const starts = [
    segmentStart(text, text.search(VALUE_SIGN), /\S*$/),
    ...[text.search(DIGITS), text.search(ARGUMENT), tokenIndex(text)].map((at) =>
      segmentStart(text, at, /[\p{L}\p{M}\p{Nd}+]*$/u),
    ),
  ].filter((start) => start >= 0);
  return starts.length === 0 ? -1 : Math.min(...starts);
}

/** Only slashes separate the segments of a path. Elsewhere, `rest` matches the part of the segment before `at`. */
function segmentStart(text: string, at: number, rest: RegExp): number {
  if (at < 0) return -1;
  const before = text.slice(0, at);
  return before.search(/\/\S*$/.test(before) ? /[^/]*$/ : rest);
}

/** A token can have hyphens, as the code of a meeting does. So it starts at the first segment that is no word. */
function tokenIndex(text: string): number {
  const isToken = (segment: string): boolean => hasToken(segment) || isRandom(segment);
  for (const { 0: run, index } of text.matchAll(/[\w-]{3,}/g)) {
    const segments = Array.from(run.matchAll(/[A-Za-z\d]+/g));
    if (segments.some(([each]) => isToken(each)))
      return index + segments.find(([each]) => !WORD.test(each) || isToken(each))!.index;
    if (segments.length > 1 && isRandom(run)) return index;
  }
  return -1;
}

/** A change to upper case counts as half a rare pair, because it also starts the next word of an identifier. */
function isRandom(word: string): boolean {
  const lower = word.toLowerCase();
  let [pairs, rare] = [0, 0];
  for (let at = 1; at < word.length; at++) {
    const followers = followersOf(lower[at - 1]!);
    if (followers === undefined || followersOf(lower[at]!) === undefined) continue;
    pairs++;
    if (!followers.includes(lower[at]!)) rare++;
    else if (word[at - 1] === lower[at - 1] && word[at] !== lower[at]) rare += 0.5;
  }
  return rare >= MIN_RARE_PAIRS && rare >= pairs * MIN_RARE_SHARE;
}

function followersOf(letter: string): string | undefined {
  return FOLLOWERS[letter.charCodeAt(0) - 'a'.charCodeAt(0)];
}
