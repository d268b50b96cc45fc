/**
 * Pages and headings of released manuals that were renamed or removed, so that `faultline docs PAGE#HEADING` keeps
 * printing their subject. An address is `page` or `page#anchor`. Add an entry before you rename a heading in docs/.
 */
import FOR_ENGINEERS from './moved-for-engineers.json';
import FOR_READERS from './moved-for-readers.json';

/** The current address for each old address. */
export const MOVED_SECTIONS: ReadonlyMap<string, string> = new Map(
  Object.entries<string>({ ...FOR_READERS, ...FOR_ENGINEERS }),
);
