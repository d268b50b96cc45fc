/** Runs a scenario for its picture, and selects the caption and the rule. */
import type { Uri } from 'vscode';
import { lessonTextOf } from '../../../notes/course/lessons';
import { hasRule, ruleQuote } from '../../../notes/markdown/inserted-quotes';
import { readPage } from '../../../notes/markdown/pages';
import { leavesOf } from '../../../notes/markdown/leaves';
import { parsePrediction } from '../../../notes/markdown/written-questions';
import { sharedCopy } from '../../../sharing/shared-copy';
import { sentenceOf } from '../../../trace/lesson';
import { scenarioIdOf } from '../../bundled-files';
import { addressOfUri, uriAt } from '../../documents/notes-index';
import { linkedFile } from '../../documents/run-address';
import { isSameUri } from '../../uris';
import { workspaceVariants } from '../../documents/variants';
import { defaultRunKey, viewOfKind } from '../../../notes/user/inserted-picture';
import { runName } from '../../../notes/user/run-name';
import { runStory, storySvg } from '../../export/story-picture';
import type { Story } from '../../export/story-picture';
import type { Host } from '../../host';
import { cachedDraw } from './drawn-run';
import type { DocumentText, InsertedRun } from './drawn-run';
import { hasSource } from './picture-file';

/** Rejects with a message for the user if the scenario cannot run. */
export async function scenarioRun(host: Host, uri: Uri, document: DocumentText): Promise<InsertedRun> {
  const story = await runStory(uri, host);
  const { caption, rule } = await captionAndRule(uri, story, document);
  return {
    ...story,
    source: 'scenario',
    uri,
    isLinked: true,
    name: runName(uri.path),
    key: defaultRunKey(uri.path),
    caption,
    quote: rule,
    shared: sharedCopy(story.trace),
    quotations: [],
    lookOf: async ({ marker }) => marker,
    includes: () => true,
    isShownBy: (picture) => hasSource(picture, uri),
    draw: cachedDraw(async ({ kind }, letters) => storySvg(story, viewOfKind(kind), letters)),
  };
}

/** A bundled lesson needs no caption, because its rule follows the picture. A user's scenario has its verdict. */
async function captionAndRule(
  scenario: Uri,
  { title, trace }: Story,
  document: DocumentText,
): Promise<{ readonly caption: string; readonly rule: string | undefined }> {
  const original = (await workspaceVariants()).rootOf(addressOfUri(scenario));
  const lesson = lessonTextOf(scenarioIdOf(uriAt(original)) ?? '');
  const rule = lesson && ruleQuote(lesson.name, lesson.ending.rule);
  if (scenarioIdOf(scenario) !== undefined) return { caption: rule === undefined ? title : '', rule };
  // The verdict would reveal the answer to a `Predict` question of the document.
  const verdict = hasPredictionOn(scenario, document) ? undefined : sentenceOf(trace)?.text;
  const isRuleMissing = rule !== undefined && !hasRule(document.getText(), rule);
  return { caption: verdict ?? title, rule: isRuleMissing ? rule : undefined };
}

function hasPredictionOn(scenario: Uri, document: DocumentText): boolean {
  return leavesOf(readPage('', document.getText()).blocks).some(({ block }) => {
    const parsed = parsePrediction(block);
    const run = parsed?.ok === true ? linkedFile(parsed.prediction.path, document.uri) : undefined;
    return run !== undefined && isSameUri(run, scenario);
  });
}
