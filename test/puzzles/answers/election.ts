import { answersTo } from './answer';
import type { Answers } from './answer';

const { of, edited } = answersTo('election', 'Server');

const TWO_LEADERS = /are both elected for term/;
const OWN_VOTE = 'this.vote(term, this.name);';
const CHECK = 'term <= (this.records.term ?? 0)';

export const election: Answers = {
  id: 'election',
  starter: TWO_LEADERS,
  correct: {
    'one record per term, and a request to itself': of(`async campaign({ term = 0 }) {
      await first(2, this.all(Server).map((server) => server.vote(term, this.name)));
    }
    vote(term, candidate) { if ((this.records[term] ??= candidate) !== candidate) throw new Refused(); }`),
  },
  wrong: {
    'elects itself': [of('async campaign() {}'), TWO_LEADERS],
    'elects only s1': [
      of("async campaign() { if (this.name !== 's1') throw new Refused(); }"),
      /is the only candidate/,
    ],
    'assigns each term to a fixed server': [
      of('async campaign({ term = 0 }) { if (this.name !== `s${1 + (term % 3)}`) throw new Refused(); }'),
      /is the only candidate|must succeed/,
    ],
    'lets one server decide': [
      edited(OWN_VOTE, '', 'name !== this.name', "name === 's2'"),
      /must succeed in this run, but never returns/,
    ],
    'waits for all votes': [edited('first(1', 'first(2'), /must succeed in this run, but never returns/],
    'does not record its own vote': [edited(OWN_VOTE, ''), TWO_LEADERS],
    'counts its own vote after it has voted': [
      edited(OWN_VOTE, 'this.records.term = Math.max(term, this.records.term ?? 0);'),
      TWO_LEADERS,
    ],
    'remembers only the last term': [edited(CHECK, 'term === this.records.term'), TWO_LEADERS],
    'keeps its vote in memory': [
      edited('this.records.term ??', 'this.term ??', 'this.records.term =', 'this.term ='),
      /s\d crashes.*both elected/,
    ],
  },
};
