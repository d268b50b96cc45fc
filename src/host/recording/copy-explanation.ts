/** “Copy as Markdown” for a trace with spans. */
import { env, window } from 'vscode';
import { explainedOf } from '../../explain/result/explained';
import { reportMarkdown } from '../../explain/result/report';
import type { View } from '../view/views';

/** Copies the report, followed by `footer`. Resolves to the text, or to undefined if the view has no explanation. */
export async function copyExplanation({ feed: { run } }: View, footer = ''): Promise<string | undefined> {
  const explained = run && explainedOf(run.trace);
  if (explained === undefined) return undefined;
  const text = `${reportMarkdown(explained.explanation)}${footer}`;
  await env.clipboard.writeText(text);
  window.setStatusBarMessage('Copied the findings and the time table as Markdown.', 4000);
  return text;
}
