/** The spellings of a status and of a reason that real producers write. */
import { expect, it } from 'vitest';
import { otlpOf } from './otlp-file';
import { explain, explainAll, span, spanFile } from './spans';
import { ROOT, call, told } from './told';

function readStatus(status: unknown): { failed: boolean; warnings: string[] } {
  const text = otlpOf(1, () => ({ parent: -1, service: 'kiosk', name: 'turn', startUs: 0, endUs: 900 }));
  const { traces, problems } = spanFile(Buffer.from(text.replace('"status":{}', `"status":${JSON.stringify(status)}`)));
  return { failed: explainAll(traces[0]!.spans).failed, warnings: problems.map(({ message }) => message) };
}

it.each([{ code: 'ERROR' }, { code: 'Error' }, { code: 'StatusCode.ERROR' }, { status_code: 'ERROR' }, 'error'])(
  'reads the status %j as a failure',
  (status) => expect(readStatus(status)).toEqual({ failed: true, warnings: [] }),
);

it.each([{}, null, { code: 'Ok' }, { code: 'UNSET' }, { code: '0' }])('reads the status %j as no failure', (status) =>
  expect(readStatus(status)).toEqual({ failed: false, warnings: [] }),
);

it.each(['FAILED', 13, true])('warns about the status code %j', (code) =>
  expect(readStatus({ code }).warnings).toEqual([expect.stringContaining(`unknown status ${JSON.stringify(code)};`)]),
);

it.each(['error.object', 'error.message'])('reads the reason from %s in a log of any name', (field) => {
  const notes = [{ at: 1, text: 'log', fields: { [field]: 'no such card' } }];
  expect(explain(span('r', 0, 9, { failed: true, notes })).findings).toMatchObject([{ message: 'no such card' }]);
});

it('does not attribute the failures of several peers to the first', () => {
  const failed = { failed: true, message: 'connection refused' };
  const calls = ['east', 'west', 'north'].map((peer, k) => call('load', 10 * k, 10 * k + 5, { peer, ...failed }));
  expect(told([ROOT, ...calls]).findings).toEqual([
    'The call from web to east load and 2 other operations failed 3 times in total: “connection refused”.',
  ]);
});

it('does not attribute the cancelled calls to several peers to the first', () => {
  const cancelled = { failed: true, message: 'context canceled' };
  const { findings } = told([
    { ...ROOT, ms: [0, 30], attributes: { 'http.response.status_code': 200 } },
    call('load', 1, 20, { peer: 'east' }),
    call('load', 1, 21, { peer: 'west', ...cancelled }),
    call('load', 1, 21, { peer: 'north', ...cancelled }),
  ]);
  expect(findings).toEqual([expect.stringMatching(/^web cancelled 2 calls to load after /)]);
});

it('does not blame an error in background work that happens to end with the request', () => {
  const { findings } = told([
    { ...ROOT, ms: [0, 44], failed: true },
    call('load', 28, 40, { failed: true, message: 'no such table' }),
    call('undo', 40.5, 43.5),
    { on: 'web', name: 'prefetch', ms: [20, 90], parent: 0 },
    call('get', 41, 43, { peer: 'cache', parent: 3, failed: true, message: 'connection refused' }),
  ]);
  expect(findings[0]).toContain('no such table');
  expect(findings.join()).not.toContain('propagated');
});

it('does not double the name of a service that its database shares', () => {
  const { findings } = told([ROOT, call('load', 1, 2, { peer: 'web', failed: true, message: 'no such table' })]);
  expect(findings).toEqual(['The call from web to load failed: “no such table”.']);
});
