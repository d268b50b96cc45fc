/** Removes the names of hidden nodes from the sentences that the reader of cluster logs has written. */
import { escapeRegExp } from '../base/escape-regexp';
import type { ClusterFinding, ClusterLogs } from '../trace/cluster/report';
import type { EventDetail } from '../trace/trace';
import type { Placeholders } from './hidden-spans';

type Reword = (text: string) => string;

/** A name such as “primary” or “1” can also be a word of the sentence, which a placeholder would make false. */
const WORD_OR_NUMBER = /^(?:\p{L}+|\d+)$/u;
const OMITTED = 'A text that may name a hidden node is omitted.';

/** `names` has all nodes, because the name of a shown node can contain that of a hidden one. */
export function createRewording(names: readonly string[], ids: Placeholders): Reword {
  const longestFirst = names.toSorted((a, b) => b.length - a.length).map(escapeRegExp);
  const pattern = new RegExp(`(?<![\\p{L}\\p{N}_])(?:${longestFirst.join('|')})(?![\\p{L}\\p{N}_])`, 'gu');
  return (text) =>
    text.match(pattern)?.some((name) => ids.has(name) && WORD_OR_NUMBER.test(name))
      ? OMITTED
      : text.replace(pattern, (name) => ids.get(name) ?? name);
}

export function clusterLogsWithout(logs: ClusterLogs, ids: Placeholders, reword: Reword): ClusterLogs {
  const { summary, leaders, findings, holes, rules } = logs.report;
  const nameOf = (node: string): string => ids.get(node) ?? node;
  const findingWithout = ({ nodes, headline, detail, timeline, ...facts }: ClusterFinding): ClusterFinding => ({
    ...facts,
    nodes: nodes.map(nameOf),
    headline: reword(headline),
    detail: reword(detail),
    timeline: timeline && {
      entries: timeline.entries.map(({ when, text }) => ({ when, text: reword(text) })),
      untimed: reword(timeline.untimed),
    },
  });
  const report = {
    summary: reword(summary),
    leaders: leaders.map((leader) => ({ ...leader, node: nameOf(leader.node) })),
    findings: findings.map(findingWithout),
    holes: holes.map(reword),
    rules,
  };
  return { ...logs, report, noVerdict: logs.noVerdict && reword(logs.noVerdict) };
}

/** Rewords a violation, and the note of a pattern. A logged line is a recorded text, so it stays whole. */
export function clusterDetailWithout(detail: EventDetail, reword: Reword): EventDetail {
  if ('invariant' in detail) return { ...detail, detail: reword(detail.detail) };
  return 'text' in detail && detail.log === undefined ? { ...detail, text: reword(detail.text) } : detail;
}
