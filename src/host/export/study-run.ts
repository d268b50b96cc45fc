/** Builds the notes and the pictures of one run for *Export Annotated Runs…* as Markdown. */
import { workspace } from 'vscode';
import type { CancellationToken, Uri } from 'vscode';
import { runToEnd } from '../../base/job';
import { MAX_MOMENT_EVENTS, groupMoments } from '../../diagram/structure/moments';
import type { Moment } from '../../diagram/structure/moments';
import { withIncident } from '../../formats/svg/incident';
import type { SvgOptions } from '../../formats/svg/options';
import { writeSvg } from '../../formats/svg/write';
import { seeTitle } from '../../notes/course/see-title';
import { documentPictures, slidePictures, studyNotes } from '../../notes/export/study';
import type { StudyPicture, StudyRun } from '../../notes/export/study';
import { sharedNotes } from '../../notes/user/shared-notes';
import type { Publication } from '../../workspace/publish/publication';
import { stepCaptions } from '../../workspace/runs/reader-notes';
import { publishedIntroduction } from '../../scenario/about';
import { quotationsOf, sharedCopy } from '../../sharing/shared-copy';
import { withoutOtherParts } from '../../trace/file-parts';
import { explainedOf } from '../../trace/span-report/explained';
import { focusOn, isEventInFocus } from '../../trace/span-report/focus';
import { titleOf } from '../../trace/trace';
import type { Trace } from '../../trace/trace';
import { hiddenLaneIds, isOnHiddenLane, notesOnShownLanes, withoutHiddenLanes } from '../../sharing/hidden-lanes';
import { isBundled } from '../bundled-files';
import { openSide } from '../compare/compare-sides';
import { latestTextOf, nameOf } from '../files';
import { uriOf } from '../gallery';
import type { Host } from '../host';
import { bookEdition } from '../settings';
import type { LiveRun } from '../view/feed';
import { readStory } from '../view/story';
import { joinChunks } from './picture';
import { keyOf, publishedNotes } from './publication';
import { quotedIn } from './quotation-list';
import type { Selection } from './quotation-list';
import type { Screen } from './screen';

export interface StudySource {
  /** Set if the source is one file whose diagram is visible. */
  readonly screen: Screen | undefined;
  readonly publication: Publication;
  readonly selection: Selection;
}

interface StudyOptions {
  readonly isSlides: boolean;
  readonly maxPictures: number;
  /** Stores a picture, and returns its link. */
  addressOf(svg: string): string;
}

type Range = Pick<StudyPicture, 'from' | 'to'>;

/** Width for the lanes: narrower than a window, so that labels are legible in print. */
const PAGE_PX = 640;

/** Resolves to undefined if the file is not a run, or if cancelled. */
export async function studyRun(
  host: Host,
  { screen, publication, selection }: StudySource,
  uri: Uri,
  { isSlides, maxPictures, addressOf }: StudyOptions,
  token: CancellationToken,
): Promise<StudyRun | undefined> {
  const run = screen?.run ?? (await readRun(host, uri));
  if (run === undefined || run.trace.length === 0) return undefined;
  const gallery = await host.gallery();
  const recording = { trace: run.trace, hiddenLanes: screen?.hiddenLanes };
  const trace = withoutHiddenLanes(sharedCopy(run.trace, quotedIn(uri, selection.quoted)), recording);
  const focusSpan = screen?.spanView?.focusSpan;
  const isInFocus = focusTest(trace, focusSpan);
  const isShown = (event: number): boolean => isInFocus(event) && (event < 0 || !isOnHiddenLane(trace, event));
  const published = withoutOtherParts(await publishedNotes(publication, uri, run), run.trace);
  const pinned = sharedNotes(notesOnShownLanes(published, recording), run.trace, trace).filter(({ event }) =>
    isShown(event),
  );
  publication.include(
    await keyOf(uri),
    run.notes.flatMap(({ author }) => author ?? []),
  );
  const notes = studyNotes(
    trace,
    pinned,
    (see) => seeTitle(gallery.notes, see, bookEdition()),
    stepCaptions(trace, pinned),
  );
  const noted = notes.flatMap(({ event }) => (event < 0 ? [] : event));
  const story = await storyRowsOf(run, noted);
  const spans = spanOptionsOf(screen, trace, noted);
  const wanted = (isSlides ? slidePictures : documentPictures)(trace, notes, story)
    .filter(({ step }) => step < 0 || isShown(step))
    .slice(0, Math.max(0, maxPictures));
  const drawn = new Set(noted);
  const pictures: StudyPicture[] = [];
  for (const picture of wanted) {
    const part = spans ?? partOf(picture, story, isShown);
    for (const event of Array.from(part.events ?? [])) drawn.add(event);
    const view = screen?.isSequence === true ? 'sequence' : undefined;
    const look = { view, focusSpan, theme: 'light', untitled: true, figures: {}, pagePx: PAGE_PX } as const;
    const svg = await joinChunks(
      writeSvg(trace, {
        ...part,
        ...look,
        hiddenLanes: hiddenLaneIds(trace),
        ...(picture.step >= 0 && { step: picture.step }),
      }),
      token,
    );
    if (svg === undefined) return undefined;
    // The picture of a span trace is never a range of its events.
    const words = spans !== undefined && picture.step < 0 ? 'The whole run' : picture.words;
    pictures.push({ ...picture, words, address: addressOf(svg) });
  }
  if (!isBundled(uri)) selection.offer(quotationsOf(run.trace, { events: drawn, focusSpan }));
  const bundled = gallery.scenarios.find((entry) => uriOf(entry).toString() === uri.toString());
  return {
    title: titleOf(trace) || nameOf(uri),
    file: bundled === undefined ? workspace.asRelativePath(uri) : nameOf(uri),
    about: run.scenario ? publishedIntroduction(run.info.about, (await latestTextOf(uri)) ?? '') : '',
    topics: bundled?.topics ?? [],
    notes,
    pictures,
  };
}

async function readRun(host: Host, uri: Uri): Promise<LiveRun | undefined> {
  const side = await openSide({ uri: uri.toString() }, { of: () => undefined }, host.onError).catch(() => undefined);
  try {
    await side?.settled();
    return side?.feed.run;
  } finally {
    side?.dispose();
  }
}

function focusTest(trace: Trace, focusSpan: number | undefined): (event: number) => boolean {
  if (focusSpan === undefined) return () => true;
  const focused = runToEnd(focusOn(explainedOf(trace)!.explanation, focusSpan));
  return (event) => isEventInFocus(focused, event);
}

/** Returns undefined unless a timeline, a tree or an incident is on screen. */
function spanOptionsOf(screen: Screen | undefined, trace: Trace, noted: readonly number[]): SvgOptions | undefined {
  const { kind, focusSpan, incidentChoice } = screen?.spanView ?? {};
  if (kind === 'sequence') {
    const notes = noted.map((event) => ({ event, text: '' }));
    const part = { view: kind, story: true, focusSpan, incidentChoice, notes, hiddenLanes: hiddenLaneIds(trace) };
    const { incident } = withIncident(trace, part);
    return incident && { story: true, incident, events: incident.events };
  }
  if (kind === 'tree') return { tree: { folds: undefined } };
  return kind === 'timeline' ? { timeDirection: 'right', spacing: 'scale', story: true } : undefined;
}

/** Returns the rows of a scenario's story. A recording, like a very long story, shows all its events instead. */
async function storyRowsOf({ info, trace }: LiveRun, noted: readonly number[]): Promise<readonly Moment[] | undefined> {
  if (info.kind !== 'scenario') return undefined;
  const hidden = await readStory(trace, noted);
  const events: number[] = [];
  for (let event = 0; event < hidden.length; event++) if (hidden[event] === 0) events.push(event);
  return events.length === 0 || events.length > MAX_MOMENT_EVENTS ? undefined : groupMoments(trace, events).all;
}

function partOf(
  { from, to }: Range,
  story: readonly Moment[] | undefined,
  isShown: (event: number) => boolean,
): SvgOptions {
  if (story === undefined) return { events: Array.from({ length: to - from + 1 }, (_, k) => from + k).filter(isShown) };
  const all = story.flatMap(({ events }) => events);
  const events = all.filter((event) => event >= from && event <= to).sort((a, b) => a - b);
  return { events, story: true, isExcerpt: events.length < all.length };
}
