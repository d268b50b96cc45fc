import { expect, it } from 'vitest';
import { buildGallery } from '../../src/notes/course/gallery';

const scenario = {
  path: 'media/scenarios/ch8/lost.scenario.yaml',
  text: 'faultline: 1\ntitle: Lost\nmodel: chat\ncovers: [U1, U2]\nnotes:\n  - see: ch8/networks#lost-reply\n  - text: x\n',
};
const note = {
  path: 'media/notes/ch8/networks.md',
  text: '# Networks\n\n## Lost reply\n\n[One](../../scenarios/ch8/lost.scenario.yaml), [again](../../scenarios/ch8/lost.scenario.yaml), [other](https://example.org/).\n',
};

it('lists scenarios and notes with their metadata', () => {
  expect(buildGallery([note, scenario])).toEqual({
    scenarios: [
      {
        id: 'lost',
        path: scenario.path,
        title: 'Lost',
        about: '',
        topics: [],
        chapter: 'ch8',
        model: 'chat',
        covers: ['U1', 'U2'],
        sees: ['ch8/networks#lost-reply'],
        faults: [],
      },
    ],
    notes: [
      {
        page: 'ch8/networks',
        path: note.path,
        title: 'Networks',
        headings: [
          { anchor: 'networks', title: 'Networks', level: 1 },
          { anchor: 'lost-reply', title: 'Lost reply', level: 2 },
        ],
        moved: {},
        scenarios: ['lost'],
        sections: [
          { anchor: 'networks', title: 'Networks', scenarios: [], rows: [], questions: [] },
          { anchor: 'lost-reply', title: 'Lost reply', scenarios: ['lost'], rows: ['U1', 'U2'], questions: [] },
        ],
      },
    ],
    glossary: [],
    topics: [],
    passages: {
      ofScenarios: [{ scenarios: ['lost'], stems: expect.any(String) }],
      ofSections: [{ scenarios: ['lost'], stems: expect.stringContaining(' network ') }],
    },
    logs: [],
  });
});

it('lists logs and spans, and ignores other files', () => {
  const others = ['media/walkthrough/first.md', 'media/scenarios/readme.txt', 'media/traces/shiviz/README.md'].map(
    (path) => ({ path, text: '# x' }),
  );
  const log = { path: 'media/traces/shiviz/some.log', text: 'a {"a":1}\nx\n' };
  const spans = { path: 'media/traces/spans/some.otlp.jsonl', text: '{}\n' };
  expect(buildGallery([...others, log, spans])).toEqual({
    scenarios: [],
    notes: [],
    glossary: [],
    topics: [],
    passages: { ofScenarios: [], ofSections: [] },
    logs: [{ path: log.path }, { path: spans.path }],
  });
});

it('lists an invalid scenario under its id', () => {
  const broken = { path: 'media/scenarios/ch8/broken.scenario.yaml', text: 'title: [' };
  expect(buildGallery([broken]).scenarios).toEqual([
    {
      id: 'broken',
      path: broken.path,
      title: 'broken',
      about: '',
      topics: [],
      chapter: 'ch8',
      model: '',
      covers: [],
      sees: [],
      faults: [],
    },
  ]);
});

it('rejects two scenarios with the same id', () => {
  expect(() => buildGallery([scenario, { ...scenario, path: 'media/scenarios/ch7/lost.scenario.yaml' }])).toThrow(
    /same file name/,
  );
});
