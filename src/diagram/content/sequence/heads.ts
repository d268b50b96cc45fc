/** The participants of a sequence diagram: the name and the subtitle of each lane. */
import { displayWidth } from '../../../base/wording/text';
import { headFacts, settingOf, stillTime } from '../heads/head-facts';
import { isEvident, laneName, laneNameLines } from '../heads/lane-names';
import { nodesIn } from '../text-frame';
import type { TextFrame } from '../text-frame';
import { nodesAt } from '../../structure/lane-list';

/** A longer name is reduced to the part that distinguishes it. */
const MAX_NAME_WIDTH = 40;

/** Below its name, a head has the error of the clock and the setting, or else a role that tells the lanes apart. */
export function headsOf(frame: TextFrame): string[][] {
  const { lanes, scene } = frame;
  const roles = new Set(scene.columns.nodes.map(({ role }) => role).filter((role) => role !== 'client'));
  const fits = (name: string): boolean => displayWidth(name) <= MAX_NAME_WIDTH;
  return nodesIn(frame).map((node, index) => {
    const lines = laneNameLines(scene.columns, lanes, index, fits);
    const isInstance = scene.columns.nodes[node]!.label !== undefined && lines.every(fits);
    const name = isInstance || nodesAt(lanes, index).length > 1 ? lines.join('') : laneName(scene.columns, node, fits);
    const { kind, role: constantRole, clock } = headFacts(scene, node, stillTime(frame));
    const role = kind || constantRole;
    const setting = settingOf(scene, node);
    const subtitles: string[] = [];
    if (clock.text !== '') subtitles.push(clock.text);
    if (setting !== undefined) subtitles.push(`(${setting})`);
    const needsRole = role !== '' && roles.size > 1 && !isEvident(role, lines.join(''));
    if (subtitles.length === 0 && needsRole) subtitles.push(`(${role})`);
    return [name, ...subtitles];
  });
}
