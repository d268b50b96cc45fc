/**
 * The commands that change a scenario from its diagram, each registered as `faultline.<name>`. Menus pass the point
 * under the pointer; the Command Palette passes nothing, which selects the current step.
 */
export const CHANGE_COMMANDS = [
  'loseMessage',
  'delayMessage',
  'duplicateMessage',
  'overtakePrevious',
  'overtakeNext',
  'undoFault',
  'crashHere',
  'restartHere',
  'pauseHere',
  'slowHere',
  'stepClock',
  'driftClock',
  'partitionHere',
  'addOperation',
  'moveOperation',
  'removeOperation',
] as const;

export type ChangeCommand = (typeof CHANGE_COMMANDS)[number];
