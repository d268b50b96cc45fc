/** The options of the trace writers on the command line. */
import type { WriteOptions } from '../../formats/format';
import type { Args } from '../args';
import { printDiagnostic } from './io';
import type { Io } from './io';
import { DIAGRAM_VIEWS, parseDiagramView } from '../../base/diagram-view';

export const VIEW_USAGE = `[--view ${DIAGRAM_VIEWS.join('|')}]`;
export const VIEW_OPTION = {
  name: 'view',
  value: 'VIEW',
  choices: DIAGRAM_VIEWS,
  summary: 'For svg: the space-time diagram (default), or the sequence diagram.',
};

export const STORY_OPTION = {
  name: 'story',
  summary: 'For svg and mermaid: draw the key events, as the editor shows them, instead of all events.',
};

function themeOf(args: Args): Pick<WriteOptions, 'theme'> {
  const theme = args.value('theme');
  return theme === 'light' || theme === 'dark' ? { theme } : {};
}

export function writeOptionsOf(args: Args, io: Io, displayPath: string): WriteOptions {
  return {
    ...themeOf(args),
    view: parseDiagramView(args.value('view')),
    onTruncated: (note) => printDiagnostic(io, `${displayPath}: notice: ${note}`),
  };
}
