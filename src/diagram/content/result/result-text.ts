/** The words at the ring of a story, in the space-time diagram and in the sequence diagram. */
import { truncatedLine } from '../../../base/wording/text';
import { mainClause } from '../../../trace/labels/caption';
import { followsModel } from '../../../trace/origin';
import { MAX_RESULT_CHARS, resultOf } from '../../../trace/sentence';
import type { Sentence } from '../../../trace/sentence';
import { KIND } from '../../../trace/trace';
import type { Scene } from '../../scene/scene';
import { captionSourceIn } from '../caption-source';
import { recovers, shownSentence } from './sentence';

/** Returns the result that the sentence states, or else a description of its event. '' means no label. */
export function resultText(scene: Scene): string {
  const sentence = shownSentence(scene);
  if (sentence === undefined || sentence.event < 0) return '';
  const written = resultOf(sentence);
  if (written !== '' || scene.details.get(sentence.event) === undefined) return written;
  if (scene.columns.kind[sentence.event] === KIND.violation) return violationText(scene, sentence);
  // A bundled model names its results. A generated ring may be at an unrelated event, such as a request's arrival.
  if (scene.info.header.show?.failures !== undefined && sentence.usesCaption !== true) return '';
  // The arrow already shows a delivery, so its caption would be no result.
  if (sentence.usesCaption === true && scene.columns.kind[sentence.event] === KIND.deliver) return '';
  const caption = mainClause(captionSourceIn(scene), [sentence.event]);
  // A truncated caption could state something else.
  return caption.length <= MAX_RESULT_CHARS ? caption : '';
}

/** An id alone would mislead: that of an invariant says what should hold, and that of a finding what has happened. */
function violationText(scene: Scene, { event, kind }: Sentence): string {
  if (recovers(scene, event)) return 'the run ends here';
  const { columns, info } = scene;
  const id = columns.labels[columns.label[event]!]!;
  const { failures = {} } = info.header.show ?? {};
  if (Object.hasOwn(failures, id)) return truncatedLine(failures[id]!, MAX_RESULT_CHARS);
  const name = id.replace(/(?<=\p{L})[-_](?=\p{L})/gu, ' ');
  if (followsModel(info.header)) return truncatedLine(`violates “${name}”`, MAX_RESULT_CHARS);
  // A recording can name the anomaly instead of the invariant, as in “two leaders”.
  return truncatedLine(`${kind === 'failure' ? 'violation' : 'finding'}: ${name}`, MAX_RESULT_CHARS);
}
