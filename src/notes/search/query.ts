/** Interprets a query against the words of an index: corrects typos, splits and joins words, and completes the last. */
import { editDistance } from '../../base/wording/suggest';
import { isStopWord, splitWords, stem } from './words';

/** One word of a query, as the stems that it may stand for. */
export interface QueryWord {
  readonly stems: readonly string[];
  /** 1 for a word that is in the index, and less for a guess. */
  readonly confidence: number;
}

const MAX_QUERY_WORDS = 16;
const MAX_WORD_CHARS = 40;
/** Minimum length of a word that is corrected; shorter words are one edit away from too many others. */
const MIN_CORRECTED_CHARS = 4;
const GUESS_CONFIDENCE = 0.7;

export class Lexicon {
  /** The stem of each word in the index. */
  private readonly stems = new Map<string, string>();
  private readonly knownStems = new Set<string>();
  /** The stems of each name. Many entries have the same names. */
  private readonly nameStems = new Map<string, readonly string[]>();
  private readonly nameWords = new Set<string>();
  /** The words of names, by the concatenation of adjacent ones: `splitbrain` → split, brain. */
  private readonly compounds = new Map<string, readonly string[]>();

  /** Registers a word and returns its stem. */
  add(word: string): string {
    let result = this.stems.get(word);
    if (result === undefined) {
      this.stems.set(word, (result = stem(word)));
      this.knownStems.add(result);
    }
    return result;
  }

  /** Registers a name and returns the stems of its keywords. */
  addName(name: string): readonly string[] {
    const known = this.nameStems.get(name);
    if (known !== undefined) return known;
    const words = splitWords(name);
    for (const word of words) this.nameWords.add(word);
    words.slice(1).forEach((word, i) => this.compounds.set(words[i]! + word, [words[i]!, word]));
    if (words.length > 2) this.compounds.set(words.join(''), words);
    const stems = words.filter((word) => !isStopWord(word)).map((word) => this.add(word));
    this.nameStems.set(name, stems);
    return stems;
  }

  parse(query: string): QueryWord[] {
    const words = this.regroup(
      splitWords(query)
        .slice(0, MAX_QUERY_WORDS)
        .map((word) => word.slice(0, MAX_WORD_CHARS)),
    );
    // A stop word on its own may be the start of a term that is being typed.
    const keywords = words.length === 1 ? words : words.filter((word) => !isStopWord(word));
    return keywords.map((word, i) => this.interpret(word, i === keywords.length - 1));
  }

  /** Spells compounds as the names do: `fail over` becomes `failover`, and `splitbrain` becomes `split brain`. */
  private regroup(words: readonly string[]): string[] {
    const result: string[] = [];
    for (let i = 0; i < words.length; i++) {
      const word = words[i]!;
      const joined = word + (words[i + 1] ?? '');
      if (joined !== word && this.nameWords.has(joined) && !this.compounds.has(joined)) {
        result.push(joined);
        i++;
      } else result.push(...((this.nameWords.has(word) ? undefined : this.compounds.get(word)) ?? [word]));
    }
    return result;
  }

  private interpret(word: string, isLast: boolean): QueryWord {
    const own = stem(word);
    if (this.knownStems.has(own)) return { stems: [own], confidence: 1 };
    const similar = (candidates: Iterable<string>): string[] =>
      [...candidates].filter((other) => (isLast && other.startsWith(word)) || this.isTypoOf(word, own, other));
    const inNames = similar(this.nameWords);
    const guesses = inNames.length > 0 ? inNames : similar(this.stems.keys());
    return { stems: [...new Set(guesses.map((guess) => this.add(guess)))], confidence: GUESS_CONFIDENCE };
  }

  /** Stems are compared too, so that a Russian word may have both a typo and another ending. */
  private isTypoOf(word: string, wordStem: string, other: string): boolean {
    if (Math.max(word.length, other.length) < MIN_CORRECTED_CHARS) return false;
    const otherStem = this.stems.get(other) ?? other;
    return isOneEditApart(word, other) || (otherStem.length > 4 && isOneEditApart(wordStem, otherStem));
  }
}

function isOneEditApart(a: string, b: string): boolean {
  return Math.abs(a.length - b.length) <= 1 && editDistance(a, b) <= 1;
}
