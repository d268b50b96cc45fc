/** Separates the label of a `box` statement from its colour. */
import { labelText } from './sequence';

/** The colour keywords of CSS. Mermaid reads the first word as a colour if it is one of them. */
const COLOUR_NAMES: ReadonlySet<string> = new Set(
  `transparent aliceblue antiquewhite aqua aquamarine azure beige bisque black blanchedalmond blue blueviolet brown
  burlywood cadetblue chartreuse chocolate coral cornflowerblue cornsilk crimson cyan darkblue darkcyan
  darkgoldenrod darkgray darkgreen darkgrey darkkhaki darkmagenta darkolivegreen darkorange darkorchid darkred
  darksalmon darkseagreen darkslateblue darkslategray darkslategrey darkturquoise darkviolet deeppink deepskyblue
  dimgray dimgrey dodgerblue firebrick floralwhite forestgreen fuchsia gainsboro ghostwhite gold goldenrod gray
  green greenyellow grey honeydew hotpink indianred indigo ivory khaki lavender lavenderblush lawngreen
  lemonchiffon lightblue lightcoral lightcyan lightgoldenrodyellow lightgray lightgreen lightgrey lightpink
  lightsalmon lightseagreen lightskyblue lightslategray lightslategrey lightsteelblue lightyellow lime limegreen
  linen magenta maroon mediumaquamarine mediumblue mediumorchid mediumpurple mediumseagreen mediumslateblue
  mediumspringgreen mediumturquoise mediumvioletred midnightblue mintcream mistyrose moccasin navajowhite navy
  oldlace olive olivedrab orange orangered orchid palegoldenrod palegreen paleturquoise palevioletred papayawhip
  peachpuff peru pink plum powderblue purple rebeccapurple red rosybrown royalblue saddlebrown salmon sandybrown
  seagreen seashell sienna silver skyblue slateblue slategray slategrey snow springgreen steelblue tan teal
  thistle tomato turquoise violet wheat white whitesmoke yellow yellowgreen`.split(/\s+/),
);
const COLOUR_VALUE = /^(?:(?:rgb|hsl)a? ?\([^)]*\)|#[\da-f]{3,8}(?=\s|$))/i;

export function mermaidBoxLabel(statement: string): string {
  const text = statement.slice('box'.length).trim();
  const firstWord = text.split(/\s/, 1)[0]!;
  const isNamed = COLOUR_NAMES.has(firstWord.toLowerCase());
  return labelText(isNamed ? text.slice(firstWord.length) : text.replace(COLOUR_VALUE, ''));
}

export function plantUmlBoxLabel(statement: string): string {
  const text = statement.slice('box'.length).trim();
  return labelText(/^"[^"]*"|^[^#<]*/.exec(text)![0]);
}
