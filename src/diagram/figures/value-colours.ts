/** Gives the values of a large figure the colours that they have in the lanes. */
import type { Box, BoxesData, CellsData, FigureData } from '../../trace/figures/data';
import { valueColoursOf } from '../content/colours/value-colours';
import type { Scene } from '../scene/scene';

type WithHue = (box: Box, nodeName: string, key: string) => Box;

/** `data` is the content of the figure with the index `figure`, after `event`. */
export function withValueColours(scene: Scene, data: FigureData, figure: number, event: number): FigureData {
  const colours = valueColoursOf(scene);
  if (colours === undefined) return data;
  const withHue: WithHue = (box, nodeName, key) => {
    if (box.colour !== undefined) return box;
    return { ...box, hue: colours.at({ figure, event, key, node: scene.columns.nodeIndex(nodeName) }, box) };
  };
  if (data.is === 'boxes') return colouredLists(data, withHue);
  return data.is === 'cells' ? colouredCells(data, withHue) : data;
}

/** The colour of an entry's writer replaces that of its term, which its note names. */
function colouredLists(data: BoxesData, withHue: WithHue): BoxesData {
  const rows = data.rows.map((row) => ({
    ...row,
    boxes: row.boxes.map((box) => withHue({ ...box, colour: undefined }, row.name, '')),
  }));
  return { ...data, rows };
}

function colouredCells(data: CellsData, withHue: WithHue): CellsData {
  const columns = data.columns.map((column) => ({
    ...column,
    cells: column.cells.map((boxes, k) => boxes.map((box) => withHue(box, column.name, data.keys[k]!))),
  }));
  // A history draws only its last value as a box, which is the value of the only cell.
  const hue = columns[0]?.cells[0]?.at(-1)?.hue;
  return { ...data, columns, history: data.history?.map((box) => ({ ...box, hue })) };
}
