/** Finds the lesson that the editor shows for a bundled scenario. */
import { byEdition } from '../../../base/edition';
import { figureNumberOf, reproducedFigureOf } from '../../../notes/book/figures';
import { lessonTextOf } from '../../../notes/course/lessons';
import type { ShownLesson } from '../../../rpc/lesson';

export function shownLessonOf(scenario: string): ShownLesson | undefined {
  const text = lessonTextOf(scenario);
  const figure = reproducedFigureOf(scenario);
  return text && { ...text, figure: figure && byEdition((edition) => figureNumberOf(figure, edition)) };
}
