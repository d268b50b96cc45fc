/** Records the chapter that the reader follows, on which the link to the next scenario depends. */
import type { Host } from '../../host';

export function followChapter({ progress, views }: Host, chapter: string): void {
  if (progress.now.chapter === chapter) return;
  progress.followed(chapter);
  for (const view of views.all) view.send({ type: 'nextChanged' });
}
