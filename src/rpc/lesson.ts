/** A lesson as a view receives it. Its texts can have the markup of `inlineSpans`. */
import type { ByEdition } from '../base/edition';

export interface LessonEnding {
  readonly rule: string;
  /** Continues the words “In practice,”. */
  readonly practice: string;
  /** Follows `practice` in the same paragraph. */
  readonly cost: string;
  /** One sentence on what to try with the controls. */
  readonly try?: string | undefined;
}

export interface LessonText {
  readonly name: string;
  readonly introduction: string;
  readonly ending: LessonEnding;
}

export interface ShownLesson extends LessonText {
  /** The number of the book's figure that the run reproduces, such as `7-8`. */
  readonly figure?: ByEdition<string> | undefined;
}
