import { PbfWriter } from 'pbf';
import { expect, it } from 'vitest';
import { spansInProtobuf } from '../../../src/formats/otlp/protobuf';
import { linkedMessageFacts } from '../../../src/spans/facts/read-facts';
import { createOrigin } from '../../../src/spans/span';

function field(number: number, ...parts: readonly Uint8Array[]): Uint8Array {
  const pbf = new PbfWriter();
  pbf.writeBytesField(number, Buffer.concat(parts));
  return pbf.finish();
}

it('reads the message ID of a link in protobuf', () => {
  const ids = [field(1, Buffer.alloc(16, 1)), field(2, Buffer.alloc(8, 2))];
  const attribute = field(4, field(1, Buffer.from('messaging.message.id')), field(2, field(1, Buffer.from('m-1'))));
  const request = field(1, field(2, field(2, ...ids, field(13, ...ids, attribute))));
  const [span] = spansInProtobuf(request, createOrigin());
  expect(linkedMessageFacts(span!.links[0]!, span!)?.id).toBe('m-1');
});
