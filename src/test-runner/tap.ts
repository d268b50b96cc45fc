/**
 * Writes the Test Anything Protocol, version 14 (testanything.org): a subtest per file, with a test per expectation.
 */
import { oneLine } from '../base/wording/text';
import { isFailed } from './tested-file';
import type { TestedFile, ReportedCase } from './tested-file';

export function tapOf(files: readonly TestedFile[]): string {
  const lines = ['TAP version 14', planLine(files.length)];
  files.forEach((each, i) => {
    const { file, title, errors, cases } = each;
    const name = escapeTap(title === '' ? file : `${file}: ${title}`);
    lines.push(`# Subtest: ${name}`);
    if (errors.length > 0)
      lines.push(
        `    ${planLine(1)}`,
        '    not ok 1 - can be read',
        ...yaml({ message: errors.join('\n'), file }).map(indented),
      );
    else
      lines.push(`    ${planLine(cases.length)}`, ...cases.flatMap((test, k) => caseLines(test, k + 1)).map(indented));
    lines.push(`${isFailed(each) ? 'not ok' : 'ok'} ${i + 1} - ${name}`);
  });
  return `${lines.join('\n')}\n`;
}

function planLine(count: number): string {
  return count === 0 ? '1..0 # SKIP nothing to test' : `1..${count}`;
}

function caseLines(
  { text, outcome, message, place: location, event, seed, past, search }: ReportedCase,
  number: number,
): string[] {
  const head = `${outcome === 'failed' ? 'not ok' : 'ok'} ${number} - ${escapeTap(text)}`;
  if (outcome === 'skipped') return [`${head} # SKIP ${oneLine(message ?? '')}`];
  if (outcome === 'passed') return search === undefined ? [head] : [head, ...yaml({ message })];
  const [, file, line] = /^(.*):(\d+)$/.exec(location)!;
  return [
    head,
    ...yaml({
      message,
      file,
      line: Number(line),
      seed,
      event,
      past: past.map((each) => (each.place === undefined ? each.text : `${each.text} (${each.place})`)),
    }),
  ];
}

/** Formats a YAML diagnostics block. Strings are written as JSON, which is valid YAML. */
function yaml(fields: { readonly [key: string]: string | number | readonly string[] | undefined }): string[] {
  const lines = Object.entries(fields).flatMap(([key, value]) => {
    if (value === undefined || (Array.isArray(value) && value.length === 0)) return [];
    return typeof value === 'object'
      ? [`  ${key}:`, ...value.map((item) => `    - ${JSON.stringify(item)}`)]
      : [`  ${key}: ${JSON.stringify(value)}`];
  });
  return ['  ---', ...lines, '  ...'];
}

function escapeTap(text: string): string {
  return oneLine(text).replace(/[\\#]/g, '\\$&');
}

function indented(line: string): string {
  return `    ${line}`;
}
