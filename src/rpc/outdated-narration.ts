/** The description of a run is sent before its end, so the host and the view both update it when its narration is outdated. */
import type { OutdatedNarration } from '../trace/lesson-types';
import type { DocumentInfo } from './messages';

export function markOutdated(info: DocumentInfo, outdated: OutdatedNarration): void {
  const { title, about } = outdated;
  const header = { ...info.header, displayTitle: title };
  Object.assign(info, { outdated, title, header }, about === undefined ? {} : { about: about || undefined });
}
