import type { Page } from '../deck';

/** Returns the line below a title that names the page's execution, original and file, or '' if the title suffices. */
export function sourceLineOf({ execution, origin, path }: Page): string {
  return [execution?.line, origin, path].filter((part) => part !== undefined).join(' · ');
}
