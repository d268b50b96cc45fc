/** Shortens the text of an error. Each layer that wraps an error adds a prefix, so the cause is at the end. */
import { oneLine, truncateText } from '../../base/wording/text';

/** Only this much of a text is read, which bounds the time of the expressions. */
const MAX_READ_CHARS = 4_000;
const STACK_FRAMES = /\n\s*(?:at |goroutine \d)[^]*/;
const RPC_PREFIX = /rpc error: code = \w+ desc = /g;
/** The message in a response body, or in a gRPC error of Python or .NET. */
const MESSAGE_FIELD = /\b(?:message|details?)["']? ?[:=] ?(["'])((?:\\.|(?!\1)[^\\])+)\1/i;
/** A body or a statement after the message. Its colons separate no layers. */
const PAYLOAD = /[{[]\s*["'{]|\[SQL:/;
const SEPARATOR = ': ';

export function shortReason(text: string, maxChars: number): string {
  const whole = oneLine(text.slice(0, MAX_READ_CHARS).replace(STACK_FRAMES, ''));
  if (whole.length <= maxChars) return whole;
  const line = withoutRpcPrefix(MESSAGE_FIELD.exec(whole)?.[2] ?? whole);
  const payloadAt = PAYLOAD.exec(line)?.index ?? line.length;
  const layers = line.slice(0, payloadAt).split(SEPARATOR);
  // A last part of one or two words is an argument, such as a URL, of the message before it.
  const message = layers.findLastIndex((layer) => layer.trim().split(' ').length > 2);
  let from = 0;
  for (let layer = 0; layer < message && payloadAt - from >= maxChars; layer++)
    from += layers[layer]!.length + SEPARATOR.length;
  const rest = line.slice(from);
  const marked = whole.startsWith(rest) ? rest : `…${rest}`;
  return payloadAt < line.length ? truncateText(marked, maxChars) : withoutMiddle(marked, maxChars);
}

export function withoutRpcPrefix(text: string): string {
  return text.replace(RPC_PREFIX, '') || text;
}

function withoutMiddle(text: string, maxChars: number): string {
  const characters = [...text];
  if (characters.length <= maxChars) return text;
  const half = Math.floor((maxChars - 1) / 2);
  return `${characters.slice(0, half).join('')}…${characters.slice(-half).join('')}`;
}
