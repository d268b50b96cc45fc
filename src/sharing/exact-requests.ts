/** Gives the requests of a HAR file that differ only in an ID their own labels, so that they do not look like a retry. */
import { addTo } from '../base/structures/collections';
import { urlPath } from '../spans/urls';
import { KIND } from '../trace/trace';
import type { Trace } from '../trace/trace';

export interface ExactRequests extends Pick<Trace, 'label' | 'labels'> {
  /** Maps each added label, such as `POST /orders/116/pay`, to the recorded one, which is `POST /orders/?/pay`. */
  readonly generalLabels: ReadonlyMap<string, string>;
}

export function exactRequestsOf(trace: Trace): ExactRequests {
  const requests = new Map<number, { readonly send: number; readonly path: string }[]>();
  for (let send = 0; send < trace.length; send++) {
    if (trace.kind[send] !== KIND.send || !trace.labels[trace.label[send]!]!.includes('?')) continue;
    const { body } = trace.detail(send) as { readonly body?: { readonly url?: unknown } | null };
    const path = typeof body?.url === 'string' ? urlPath(body.url) : undefined;
    if (path !== undefined) addTo(requests, trace.label[send]!, { send, path });
  }
  const [label, labels] = [trace.label.slice(), [...trace.labels]];
  const [generalLabels, indexes] = [new Map<string, string>(), new Map<string, number>()];
  for (const [index, alike] of requests) {
    if (alike.every(({ path }) => path === alike[0]!.path)) continue;
    const general = labels[index]!;
    for (const { send, path } of alike) {
      const exact = `${general.split(' ', 1)[0]} ${path}`;
      if (!indexes.has(exact)) indexes.set(exact, labels.push(exact) - 1);
      generalLabels.set(exact, general);
      for (const event of [send, trace.partner[send]!]) if (event >= 0) label[event] = indexes.get(exact)!;
    }
  }
  return { label, labels, generalLabels };
}
