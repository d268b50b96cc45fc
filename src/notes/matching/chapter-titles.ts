/** Parses what a heading or a file name says about chapters of the book, in English or Russian. */
import type { Edition } from '../../base/edition';
import { editionsIn, withoutEditions } from '../book/numbers';
import { keywordsOf, stem } from '../search/words';

/** Numbers are as written. The other fields identify a chapter by its number in the first edition. */
export interface ChapterTitle {
  /** The numbers after a word such as “chapter”. */
  readonly numbers: readonly number[];
  /** A leading number without such a word, as in `06-replication`. */
  readonly ordinal: number | undefined;
  /** The chapter whose name is the whole title, apart from numbers and words such as “notes”. */
  readonly whole: number | undefined;
  /** The chapters whose name or short name is a part of the title between punctuation, in the order of the title. */
  readonly parts: readonly number[];
  /** The chapters whose name or short name occurs anywhere, in the order of the title. */
  readonly mentioned: readonly number[];
  /** The edition that the title states. */
  readonly edition: Edition | undefined;
}

/** The names of the chapters of the first edition, in order, with those of the second edition and the translation. */
const NAMES: readonly (readonly string[])[] = [
  [
    'Reliable, Scalable, and Maintainable Applications',
    'Defining Nonfunctional Requirements',
    'Trade-offs in Data Systems Architecture',
    'Надёжные, масштабируемые и удобные в сопровождении приложения',
  ],
  ['Data Models and Query Languages', 'Data Models', 'Модели данных и языки запросов'],
  ['Storage and Retrieval', 'Подсистемы хранения и извлечение данных'],
  ['Encoding and Evolution', 'Кодирование и эволюция'],
  ['Replication', 'Репликация'],
  ['Partitioning', 'Sharding', 'Секционирование', 'Партиционирование', 'Шардирование'],
  ['Transactions', 'Транзакции'],
  ['The Trouble with Distributed Systems', 'Проблемы распределённых систем'],
  ['Consistency and Consensus', 'Согласованность и консенсус'],
  ['Batch Processing', 'Пакетная обработка'],
  ['Stream Processing', 'Потоковая обработка'],
  ['The Future of Data Systems', 'A Philosophy of Streaming Systems', 'Будущее информационных систем'],
];

/** Short names are also ordinary topics, so they identify a chapter only together with its number. */
const SHORT_NAMES: { readonly [chapter: number]: readonly string[] } = {
  1: ['Nonfunctional Requirements', 'Non-functional Requirements', 'Нефункциональные требования'],
  2: ['Модели данных'],
  3: ['Storage', 'Хранение'],
  4: ['Encoding', 'Кодирование'],
  6: ['Шардинг'],
  8: ['Trouble', 'Distributed Systems', 'Распределённые системы'],
  9: ['Consistency', 'Consensus', 'Согласованность', 'Консенсус'],
  10: ['Batch'],
  11: ['Streams'],
};

const NUMBERS =
  /(?<![\p{L}])(?:chapters?|chap\.?|ch\.?|глав[аыеу]?|гл\.)[\s_-]*(\d{1,2})(?:\s*([-–—,&]|and|и)\s*(\d{1,2}))?(?![\d.]*\d)/giu;
const ORDINAL = /^\s*(?:ddia\s*)?(\d{1,2})(?![-.]?\d)/i;
const BOOK_TITLE = /designing data.intensive app\w*|высоконагруженные приложения/giu;
const FILLER = /^(?:\d+|notes|ddia|kleppmann|book|summary|part|week|конспект|заметки|часть|неделя)$/;
const PARENTHESES = /\([^()]*\)/g;
const PART_END = /[:;.()[\]|/—–]|\s-\s/;
/** The last chapter of the second edition, which is the longer one. */
const MAX_CHAPTER = 14;
const MAX_TITLE_CHARS = 200;

interface NameIndex {
  readonly names: ReadonlyMap<string, number>;
  readonly withShortNames: ReadonlyMap<string, number>;
}

let index: NameIndex | undefined;

export function readChapterTitle(title: string): ChapterTitle {
  const { names, withShortNames } = (index ??= indexNames());
  const own = title.replace(PARENTHESES, (aside) => (isOtherNumbering(aside) ? ' ' : aside));
  const text = withoutEditions(own);
  const rest = text.replace(NUMBERS, ':').replace(BOOK_TITLE, ':').slice(0, MAX_TITLE_CHARS);
  const partKeys = rest.split(PART_END).map(keyOf);
  const key = partKeys.filter((each) => each !== '').join(' ');
  const ordinal = ORDINAL.exec(text)?.[1];
  const editions = editionsIn(own);
  return {
    numbers: chaptersNumberedIn(text),
    ordinal: ordinal === undefined ? undefined : Number(ordinal),
    whole: names.get(key),
    parts: partKeys.flatMap((each) => withShortNames.get(each) ?? []),
    mentioned: [...withShortNames]
      .map(([name, chapter]) => ({ chapter, at: ` ${key} `.indexOf(` ${name} `) }))
      .filter(({ at }) => at >= 0)
      .sort((a, b) => a.at - b.at)
      .map(({ chapter }) => chapter),
    edition: editions.length === 1 ? editions[0] : undefined,
  };
}

/** Returns the chapters that a text gives by number: “Chapters 5–7” gives 5, 6 and 7. */
export function chaptersNumberedIn(text: string): number[] {
  const chapters = [...text.matchAll(NUMBERS)].flatMap(([, first, separator = '', second = first]) => {
    const [from, to] = [Number(first), Number(second)];
    if (!/[-–—]/.test(separator)) return [from, to];
    // A lower second number is a part of the chapter, as in `ch06-2`.
    return Array.from({ length: Math.max(1, to - from + 1) }, (_, i) => from + i);
  });
  return [...new Set(chapters)].filter((chapter) => chapter >= 1 && chapter <= MAX_CHAPTER);
}

/** Returns the names in a path with spaces between their words: `DDIA/Ch05Replication.md` has “Ch 05 Replication”. */
export function titlesInPath(path: string): string[] {
  return path
    .normalize('NFC')
    .replace(/\.\w+$/, '')
    .split('/')
    .map((name) =>
      name
        .replace(/%20|[_+]|(?<!\d)[-.]|[-.](?!\d+(?![\p{L}\d])|е(?!\p{L}))/gu, ' ')
        .replace(/(?<=\p{Ll})(?=\p{Lu})|(?<=[\p{Lu}\d])(?=\p{Lu}\p{Ll})|(?<=\p{L}{2})(?=\d)/gu, ' ')
        .replace(/ {2,}/g, ' '),
    );
}

/** In “Chapter 8 (2nd ed. 9)”, the parentheses give the number in the edition that the title doesn't follow. */
function isOtherNumbering(aside: string): boolean {
  const rest = withoutEditions(aside);
  return rest !== aside && /(?<!\d)\d{1,2}(?!\d)/.test(rest);
}

function indexNames(): NameIndex {
  const entriesOf = (names: readonly string[], chapter: number): [string, number][] =>
    names.map((name) => [keyOf(name), chapter]);
  const full = NAMES.flatMap((names, i) => entriesOf(names, i + 1));
  const short = Object.entries(SHORT_NAMES).flatMap(([chapter, names]) => entriesOf(names, Number(chapter)));
  return { names: new Map(full), withShortNames: new Map([...full, ...short]) };
}

function keyOf(text: string): string {
  return keywordsOf(text)
    .filter((word) => !FILLER.test(word))
    .map(stem)
    .join(' ');
}
