/** Finds the lesson that the editor shows for a bundled scenario. */
import { byEdition } from '../../../base/edition';
import { figureNumberOf, reproducedFigureOf } from '../../../notes/book/figures';
import { LESSONS, experimentsOf, lessonTextOf } from '../../../notes/course/lessons';
import type { ShownLesson } from '../../../rpc/lesson';

export function shownLessonOf(scenario: string): ShownLesson | undefined {
  const text = lessonTextOf(scenario);
  const figure = reproducedFigureOf(scenario);
  return (
    text && {
      ...text,
      ...experimentTexts(scenario),
      figure: figure && byEdition((edition) => figureNumberOf(figure, edition)),
    }
  );
}

function experimentTexts(scenario: string): Pick<ShownLesson, 'buttons' | 'choiceRuns'> {
  const { buttons, choices } = experimentsOf(scenario);
  const question = LESSONS.get(scenario)?.question;
  const indices = choices.flatMap((experiment, index) => (experiment === null ? [] : [index]));
  return {
    buttons: buttons.map(({ label, hint }) => ({ label, hint })),
    choiceRuns: question === undefined || indices.length === 0 ? undefined : { indices, question },
  };
}
