/** Finds the name of a task, a queue, a remote method or a span in source text. */
import { isInCommentLine, lineBefore, occurrencesOf } from './text-match';
import type { Matcher, TextMatch } from './text-match';

const QUOTES = ['"', "'", '`'];
/** The text before the name of a function, a method or a class in its definition. */
const DEFINITION = /(?:\b(?:def|function|func|fun|fn|class)|\bfunc \(.*\)|\b(?:public|override) [^=(]*) $/;
const PUBLISHES = /(?:publish|send|produce|emit|enqueue)\w*\(/i;
const STARTS_SPAN = /span|trace|activity/i;

/** Matches a name as a whole string literal. */
function literalMatcher(name: string): Matcher {
  return function* match({ text }): Generator<TextMatch> {
    for (const start of occurrencesOf(name, text)) {
      const end = start + name.length;
      const isLiteral = QUOTES.includes(text[end]!) && text[start - 1] === text[end];
      if (isLiteral && !isInCommentLine(text, start)) yield { start, end, score: 0 };
    }
  };
}

/** The producer and the consumer of a message both have its name, so the call on the line tells them apart. */
export function messageMatcher(name: string, side: 'producer' | 'consumer'): Matcher {
  const literals = literalMatcher(name);
  const isOwnSide = (line: string): boolean => PUBLISHES.test(line) === (side === 'producer');
  return (file) => [...literals(file)].filter(({ start }) => isOwnSide(lineBefore(file.text, start)));
}

/** The name of a span may be any word, so its line must also mention tracing. */
export function spanNameMatcher(name: string): Matcher {
  const literals = literalMatcher(name);
  return (file) => [...literals(file)].filter(({ start }) => STARTS_SPAN.test(lineBefore(file.text, start)));
}

/** Matches the definition of the last part of a name such as `tasks.send_receipt`, or else the name as a literal. */
export function handlerMatcher(name: string): Matcher {
  const literals = literalMatcher(name);
  const [last = '', module] = name.split(/[.:/]+/).reverse();
  // The generated code of gRPC begins a method with a lower-case letter in some languages.
  const spellings = new Set(last === '' ? [] : [last, last[0]!.toLowerCase() + last.slice(1)]);
  return function* match(file): Generator<TextMatch> {
    const { path, text } = file;
    yield* literals(file);
    for (const spelling of spellings)
      for (const start of occurrencesOf(spelling, text)) {
        const end = start + spelling.length;
        if (/\w/.test(text[end] ?? '') || !DEFINITION.test(lineBefore(text, start))) continue;
        if (!isInCommentLine(text, start))
          yield { start, end, score: module !== undefined && path.split(/[/.]/).includes(module) ? 2 : 1 };
      }
  };
}
