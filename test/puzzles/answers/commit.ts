import { answersTo } from './answer';
import type { Answers } from './answer';

const { of, edited } = answersTo('commit', 'Coordinator', 'Participant');

const IN_DOUBT = /stays in doubt/;
const DISAGREES = /commits transaction \d+, but|is reported as/;

export const commit: Answers = {
  id: 'commit',
  starter: IN_DOUBT,
  correct: {
    'a recovery that repeats the vote': of(`async transact({ id = 0 }) {
      this.log[id] = true;
      if (!(await this.#finish(id))) throw new Refused();
    }
    run() { return Promise.all(Object.keys(this.log).map((id) => this.#finish(Number(id)))); }
    async #finish(id) {
      const commits = (await this.#askAll('prepare', id)).every((vote) => vote);
      await this.#askAll(commits ? 'commit' : 'abort', id);
      delete this.log[id];
      return commits;
    }
    #askAll(request, id) {
      return Promise.all(this.all(Participant).map(async (participant) => {
        for (;;) try { return await this.within(150, participant[request](id)); } catch {}
      }));
    }`),
    'a response before the participants know the decision': edited(
      'await this.#announce(id);',
      'void this.#announce(id);',
    ),
  },
  wrong: {
    'does nothing': [of('async transact() {}'), /is reported as committed, but stock has not voted/],
    'always aborts': [of("async transact() { throw new Refused('no'); }"), /does not commit/],
    'ignores the votes': [edited('all.every((vote) => vote)', 'true'), DISAGREES],
    'commits after a timeout': [edited('() => false', '() => true'), DISAGREES],
    'records nothing before the vote': [
      edited(
        "this.log[id] = 'abort';",
        '',
        "if (commits) this.log[id] = 'commit';",
        "this.log[id] = commits ? 'commit' : 'abort';",
      ),
      /coordinator crashes.*, \w+ stays in doubt/,
    ],
    'has no recovery': [edited('Object.keys(this.log)', '[]'), /coordinator crashes/],
    'aborts everything in its recovery': [
      edited('async run() {', "async run() {\nfor (const id in this.log) this.log[id] = 'abort';"),
      DISAGREES,
    ],
    'sends the decision once': [edited('() => {}', '() => delete this.log[id]'), IN_DOUBT],
    'remembers only the last transaction': [
      edited('Object.keys(this.log)', 'Object.keys(this.log).slice(-1)'),
      IN_DOUBT,
    ],
  },
};
