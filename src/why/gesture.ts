/** Converts an experiment into the edit of the scenario text that reproduces it. */
import type { Experiment, Removal } from '../rpc/why';
import type { Gesture } from '../scenario/edit/gesture';
import type { Path } from '../scenario/edit/written';

/** The gesture is valid only for a scenario that extends no other file, whose values would apply again. */
export function gestureOf(experiment: Experiment): Gesture {
  if ('params' in experiment) {
    const choices = Object.entries(experiment.params).map(([name, value]) => ({ kind: 'param', name, value }) as const);
    const [first] = choices;
    return choices.length === 1
      ? { do: 'set-param', name: first!.name, value: first!.value }
      : { do: 'choose', choices };
  }
  // Later items go first, so that the indices of the others stay valid.
  const indexOf = (removal: Removal): number => ('index' in removal ? removal.index : 0);
  return { do: 'remove', paths: experiment.remove.toSorted((a, b) => indexOf(b) - indexOf(a)).map(pathOf) };
}

function pathOf(removal: Removal): Path {
  switch (removal.of) {
    case 'fault':
      return ['faults', removal.index];
    case 'link':
      return ['network', 'links', removal.index];
    case 'clocks':
      return ['clocks'];
    case 'loss':
    case 'duplicate':
      return ['network', removal.of];
  }
}
