/** The text that a screen reader gets for the current step. It says nothing that the screen hides. */
import { bylineOf } from '../../../src/base/wording/byline';
import { withoutMarkup } from '../../../src/base/markdown/inline-markup';
import { foldLabel } from '../../../src/diagram/content/labels/fold-labels';
import { shownSentence } from '../../../src/diagram/content/result/sentence';
import { describeSpan } from '../../../src/diagram/timeline/annotations';
import type { PinnedNote } from '../../../src/rpc/messages';
import { spokenFeedback, spokenQuestion } from '../../../src/rpc/prediction';
import { NO_CHOICE } from '../../../src/trace/stops';
import { votesAndVerdict } from '../../features/checks/spoken-verdict';
import { shownVerdict } from '../../store/run/shown-verdict';
import { markedSpan } from '../../store/spans/current-span';
import { isAtResult, isAtRule } from '../../store/steps/lesson';
import { currentCaption, omittedSentences, positionText, stepSentence } from '../../store/steps/step-caption';
import { stepPosition } from '../../store/steps/step-position';
import { currentStop, resultNotes, shownNotes } from '../../store/steps/stops';
import type { Run, Store } from '../../store/store';
import { noteLine, withFullStop } from '../../ui/text/blocks-text';
import { resultHeading, spokenEnding, withSpokenTask } from '../../ui/lesson/lesson-ending';

const MAX_NOTE_CHARS = 500;

interface AnnouncementOptions {
  readonly hasPosition: boolean;
  /** The notice that is spoken directly before the step. */
  readonly notice?: string;
}

export function stepAnnouncement(store: Store, run: Run, { hasPosition, notice = '' }: AnnouncementOptions): string {
  const notes = shownNotes(store, run).flatMap((note) => (note.text ? spokenNote(note) : []));
  if (isAtResult(store)) {
    const position = hasPosition ? [`${positionText(store, run)}.`] : [];
    return [...position, ...spokenResult(store, run), ...notes].join(' ');
  }
  const opening = hasPosition ? stepSentence(store, run) : currentCaption(store, run);
  // A what-if changes the verdict of an ending, but not its rule.
  const isChanged = run.info.isWhatIf === true || run.info.experiment !== undefined;
  if (isChanged && isAtRule(store)) return [...spokenVerdict(run, notice), opening, ...notes].join(' ');
  // The parts that follow start with a full stop.
  const sentences = [opening, ...omittedSentences(store, run), ...notes, ...lessonTexts(store, run)]
    .join(' ')
    .replace(/\.$/, '');
  const step = `${sentences}${currentFold(store, run)}${votesAndVerdict(store, run)}${currentSpan(store, run)}`;
  return isAtRule(store) ? withSpokenTask(step, run.info.lesson!.ending) : step;
}

function spokenVerdict({ info, previous, sentence }: Run, notice: string): string[] {
  const verdict = (previous && shownVerdict(previous.ghost, info.experiment)) ?? sentence;
  return verdict === undefined || notice.includes(verdict.text) ? [] : [`Result: ${withFullStop(verdict.text)}`];
}

function spokenResult(store: Store, run: Run): string[] {
  const { event, text } = shownSentence(run)!;
  const heading = resultHeading(stepPosition(store, event).row - 1);
  const notes = resultNotes(store, run).map(spokenNote);
  return [`${heading}.`, withFullStop(text), ...notes];
}

function lessonTexts(store: Store, run: Run): string[] {
  const { lesson, about = '' } = run.info;
  return currentStop(store, run).texts.flatMap((text) => {
    if (text.kind === 'introduction') return lesson === undefined ? about : withoutMarkup(lesson.introduction);
    if (text.kind === 'ending') return spokenEnding(lesson!.ending);
    if (text.kind !== 'question') return [];
    const { question, choice } = text;
    return choice === NO_CHOICE ? spokenQuestion(question) : [question.ask, spokenFeedback(question, choice)];
  });
}

function spokenNote(note: PinnedNote): string {
  const lead = note.author ? `Note by ${bylineOf(note)}` : (bylineOf(note) ?? 'Note');
  const spoken = noteLine(note, MAX_NOTE_CHARS);
  return `${lead}: ${withFullStop(spoken)}`;
}

function currentFold(store: Store, run: Run): string {
  const fold = store.visible.foldOf(store.step);
  return fold === undefined ? '' : `. Folded, ${foldLabel(run, fold)}`;
}

/** Describes the selected span, whose name and duration the timeline shows only visually. A step's caption has both. */
function currentSpan(store: Store, { explanation, seenBy }: Run): string {
  const { spanSelection, step } = store;
  if (spanSelection?.step !== undefined) return '';
  const marked = markedSpan(store);
  const spans = marked === undefined ? (spanSelection?.spans ?? [explanation?.spanOfEvent[step] ?? -1]) : [marked];
  if (explanation === undefined || seenBy !== undefined || spans[0]! < 0) return '';
  const subject = spans.length === 1 ? 'Span' : `First of ${spans.length} selected spans`;
  return `. ${subject}: ${describeSpan(explanation, spans[0]!)}`;
}
