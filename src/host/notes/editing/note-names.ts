/** The commands that write notes on a diagram. Each is registered as `faultline.<name>`. */
export const NOTE_COMMANDS = [
  'addNote',
  'addNoteToStretch',
  'addNoteToLane',
  'addNoteToWhole',
  'editNote',
  'deleteNote',
] as const;
export type NoteCommand = (typeof NOTE_COMMANDS)[number];
