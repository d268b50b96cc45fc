/** Says what the logs show if they have no finding. That no rule matched a line is no proof that nothing happened. */
import { addTo } from '../../../base/structures/collections';
import { listText } from '../../../trace/labels/wording';
import type { Facts } from './finding';
import type { Period } from './periods';
import { isPeer, namesSeveralClusters } from '../run';
import type { Lane, LogEvent, Run, Signal } from '../run';
import { leaderWord, notesText, sentences, termText } from './wording';

/** Formats two times. The second has no date if that is the date of the first. */
export type FormatRange = (from: number, to: number) => readonly [string, string];

const MAX_LEADERS = 3;
const MAX_CLUSTERS = 3;

export function summaryOf(periods: readonly Period[], formatRange: FormatRange, facts: Facts): string {
  const { run, system } = facts;
  const lanes = [...run.lanes.values()];
  const list = (title: string, names: readonly string[]): string | false =>
    names.length > 0 && `${title}: ${listText([...new Set(names)])}.`;
  const namesOf = (applies: (lane: Lane) => boolean): string[] => lanes.filter(applies).map(({ name }) => name);
  const isStop = (event: LogEvent | undefined): boolean => event?.kind === 'crash';
  const signals = run.signals.toSorted((a, b) => a.at.t - b.at.t || 0);
  const notes = signals.filter(({ kind }) => kind === 'note');
  const unreachable = signals.filter(({ kind, about }) => kind === 'suspects' && isPeer(about));
  const hasEnded = periods.length > 0 && periods.every(({ end }) => end !== 'open');
  return sentences(
    periods.length === 0 && noLeaderText(facts),
    ...periods.slice(-MAX_LEADERS).map((period) => periodSentence(period, formatRange, facts)),
    hasEnded && `No later matched line shows a ${leaderWord(system)}.`,
    list(
      'Restarted',
      namesOf(({ restarts }) => restarts.length > 0),
    ),
    list(
      'Shut down',
      namesOf(({ changes }) => isStop(changes.at(-1))),
    ),
    list(
      'Reported unreachable',
      unreachable.map(({ about }) => about),
    ),
    ...noteSentences(notes, run),
    'Only leadership was examined.',
  );
}

/** In logs of several clusters, a note names its cluster, because it may be unrelated to the listed leaders. */
function noteSentences(notes: readonly Signal[], run: Run): string[] {
  const isAmbiguous = namesSeveralClusters(run);
  const byLead = new Map<string, Signal[]>();
  for (const note of notes)
    addTo(byLead, isAmbiguous && note.cluster !== undefined ? `Logged about ${note.cluster}` : 'Logged', note);
  return [...byLead].slice(-MAX_CLUSTERS).map(([lead, own]) => `${lead}: ${notesText(own)}.`);
}

function noLeaderText({ run, system }: Facts): string {
  const rules = system.title === undefined ? 'No pattern' : `No pattern for ${system.title}`;
  const changes = [...run.lanes.values()].flatMap((lane) => lane.changes);
  const roles = [...new Set(changes.flatMap(({ detail }) => (detail['role'] as string | undefined) ?? []))];
  const hasOwnRoles = system.rules.some(({ isBundled, role }) => !isBundled && role !== undefined);
  return sentences(
    `${rules} matched a line that names a ${leaderWord(system)}, so it is unknown whether the cluster had one.`,
    hasOwnRoles &&
      roles.length > 0 &&
      `The patterns found the roles ${listText(roles)}. If one of them leads, set leaderRole to it.`,
  );
}

function periodSentence({ leadership, to, end }: Period, formatRange: FormatRange, { system, isTimed }: Facts): string {
  const { lane, start, reportedBy, notLeaderAt } = leadership;
  const subject = `${lane.name} was the ${leaderWord(system)}${termText(leadership, system)}`;
  if (!isTimed) return `${subject}.`;
  if (end === 'reported-follower')
    return `${subject} until ${notLeaderAt!.node} reported it in another role at ${formatRange(to, to)[0]}.`;
  if (reportedBy !== undefined && leadership.end === undefined) return `${subject}, according to ${reportedBy}.`;
  const [first, last] = formatRange(start.t, end === 'open' ? lane.signs.at(-1)!.t : to);
  const until = end === 'stepped-down' ? 'it stepped down' : end === 'shut-down' ? 'it shut down' : 'its last line';
  return `${subject} from ${first} until ${until} at ${last}.`;
}
