/** Checks the names that the chapters' files use: scenarios, lessons, chapter notes and shared wordings. */
import { nearest } from '../../../base/wording/suggest';
import { stringOf, valueAt } from '../../../scenario/parse/yaml-tree';
import type { Entry, Tree } from '../../../scenario/parse/yaml-tree';
import type { Span } from '../../../scenario/scenario';
import { REQUIRED_ON_PATH } from './shape';
import { itemsAt, lessonsIn } from './source';
import type { Source } from './source';

/** The valid names of each kind. */
export type KnownNames = Readonly<Record<'scenario' | 'chapter note' | 'wording', readonly string[]>>;

export const WORDING_REFERENCE = /\$\w*/g;

export function checkReferences(chapters: readonly Source[], known: KnownNames): void {
  const onPaths = new Set(chapters.flatMap(pathItemsOf).map(stringOf));
  const fileByLesson = new Map<string, string>();
  for (const source of chapters) {
    for (const lesson of lessonsIn(source)) {
      const otherFile = fileByLesson.get(lesson.key);
      if (otherFile !== undefined) {
        source.report.error('duplicate', lesson.keySpan, `the lesson is already in ${otherFile}`);
        continue;
      }
      fileByLesson.set(lesson.key, source.path);
      checkLesson(source, lesson, known);
      if (onPaths.has(lesson.key)) checkComplete(source, lesson);
    }
  }
  for (const source of chapters) checkPath(source, new Set(fileByLesson.keys()), known);
  checkSuccessors(chapters, onPaths);
}

/** A replaced scenario is on no path, and has one successor, which is not replaced itself. */
function checkSuccessors(chapters: readonly Source[], onPaths: ReadonlySet<string | undefined>): void {
  const replacements = chapters.flatMap((source) =>
    lessonsIn(source).flatMap(({ key, value }) => {
      const replaced = valueAt(value, 'replaces');
      return replaced === undefined ? [] : { source, successor: key, id: stringOf(replaced), span: replaced.span };
    }),
  );
  for (const { source, successor, id, span } of replacements) {
    const reject = (reason: string): void => source.report.error('duplicate', span, `"${id}" ${reason}`);
    const first = replacements.find((each) => each.id === id)!;
    if (onPaths.has(id)) reject('is still on a path');
    else if (first.successor !== successor) reject(`is already replaced by "${first.successor}"`);
    else if (replacements.some((each) => each.successor === id)) reject('replaces a scenario itself');
  }
}

function checkLesson(source: Source, { key, keySpan, value }: Entry, known: KnownNames): void {
  checkName(source, keySpan, key, 'scenario', known);
  const replaced = valueAt(value, 'replaces');
  if (replaced !== undefined) checkName(source, replaced.span, stringOf(replaced) ?? '', 'scenario', known);
  for (const point of itemsAt(value, 'keyPoints')) {
    const references = stringOf(point)?.match(WORDING_REFERENCE) ?? [];
    for (const name of references) checkName(source, point.span, name, 'wording', known);
  }
}

function checkComplete({ report }: Source, { keySpan, value }: Entry): void {
  for (const key of REQUIRED_ON_PATH) {
    const part = valueAt(value, key);
    const isEmpty = part?.kind === 'scalar' && part.value === null;
    if (part === undefined || isEmpty) report.error('missing-key', keySpan, `a lesson on a path needs "${key}"`);
  }
}

function checkPath(source: Source, lessons: ReadonlySet<string>, known: KnownNames): void {
  const referring = [...itemsAt(source.root, 'path'), ...itemsAt(source.root, 'noteQuestions')];
  for (const see of referring.flatMap((item) => valueAt(item, 'see') ?? []))
    checkName(source, see.span, stringOf(see) ?? '', 'chapter note', known);
  const listed = new Set<string>();
  for (const item of pathItemsOf(source)) {
    const id = stringOf(item) ?? '';
    if (!checkName(source, item.span, id, 'scenario', known)) continue;
    if (listed.has(id)) source.report.error('duplicate', item.span, `"${id}" is already on this path`);
    if (!lessons.has(id)) source.report.error('missing-key', item.span, `"${id}" needs an entry in "scenarios"`);
    listed.add(id);
  }
}

/** Returns whether the name is valid. */
function checkName({ report }: Source, span: Span, name: string, kind: keyof KnownNames, known: KnownNames): boolean {
  if (known[kind].includes(name)) return true;
  report.error('unknown-name', span, `unknown ${kind} "${name}"`, nearest(name, known[kind]));
  return false;
}

function pathItemsOf({ root }: Source): Tree[] {
  return itemsAt(root, 'path').flatMap((section) => itemsAt(section, 'scenarios'));
}
