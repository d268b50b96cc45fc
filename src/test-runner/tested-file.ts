/** The test results of one file, with spans resolved to lines. All output formats are generated from this. */
import { spanLocation } from '../scenario/parse/locations';
import type { Scenario, Span } from '../scenario/scenario';
import type { TestCase } from './test-scenario';

export interface TestedFile {
  readonly file: string;
  readonly title: string;
  readonly seconds: number;
  /** Errors that prevented the file from running. If there are any, there are no cases. */
  readonly errors: readonly string[];
  readonly cases: readonly ReportedCase[];
}

export type ReportedCase = Omit<TestCase, 'at' | 'past'> & {
  /** `some.scenario.yaml:12` */
  readonly place: string;
  readonly past: readonly ReportedFrame[];
};

interface ReportedFrame {
  readonly text: string;
  readonly place?: string;
}

/** `pathOf` converts the path of an extended file or of user code to the form of `file`. */
export function testedFile(
  file: string,
  pathOf: (included: string) => string,
  text: string,
  scenario: Scenario,
  cases: readonly TestCase[],
  seconds: number,
): TestedFile {
  const locationText = (span: Span): string => {
    const { file: included, line } = spanLocation(text, scenario, span);
    return `${included === undefined ? file : pathOf(included)}:${line}`;
  };
  return {
    file,
    seconds,
    title: scenario.title,
    errors: [],
    cases: cases.map(({ at, past = [], ...rest }): ReportedCase => ({
      ...rest,
      place: at === undefined ? `${file}:1` : locationText(at),
      past: past.map(({ text, at, source }): ReportedFrame => {
        if (source !== undefined) return { text, place: `${pathOf(source.file)}:${source.line}` };
        return at === undefined ? { text } : { text, place: locationText(at) };
      }),
    })),
  };
}

export function isFailed({ errors, cases }: TestedFile): boolean {
  return errors.length > 0 || cases.some(({ outcome }) => outcome === 'failed');
}

/** Formats a failure and its causal stack for display. */
export function failureLines({ message = '', past, event }: ReportedCase): string[] {
  const frames = past.map(({ text, place }) => `  ${text}${place === undefined ? '' : ` (${place})`}`);
  return [
    ...message.split('\n'),
    ...(event === undefined ? [] : [`event ${event}; what led to it, the latest first:`]),
    ...frames,
  ];
}
