/** The client whose colour an event gets. */
import { expect, test } from 'vitest';
import { operationClass } from '../../src/diagram/content/colours/colours';
import { traceOf } from '../../src/trace/trace';
import { traceOfSteps } from '../trace/traces';
import { storyWindow } from './defects/drawing';

test('colours a write that a timer applies by the response that follows it', () => {
  const trace = traceOfSteps([
    { t: 0, node: 'bob', kind: 'invoke', op: 1, f: 'write' },
    { t: 1, node: 'db', kind: 'timer', timer: 1, name: 'flush' },
    { t: 1, node: 'db', kind: 'state', cause: 1, set: { x: 1 } },
    { t: 1, node: 'db', kind: 'send', cause: 1, msg: 1, to: 'bob', type: 'Ok', body: {} },
    { t: 2, node: 'bob', kind: 'deliver', cause: 3, msg: 1, from: 'db', type: 'Ok' },
    { t: 3, node: 'db', kind: 'timer', timer: 2, name: 'expire' },
    { t: 3, node: 'db', kind: 'state', cause: 5, set: { x: 0 } },
  ]);
  const nodes = [
    { id: 'bob', role: 'client' },
    { id: 'db', role: 'server' },
  ];
  const { scene } = storyWindow(traceOf({ ...trace.header, nodes }, trace), [], { timeDirection: 'down' });
  expect([2, 6].map((event) => operationClass(scene, event))).toEqual(['client-0', 'protocol']);
});
