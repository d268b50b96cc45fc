import { answersTo } from './answer';
import type { Answers } from './answer';

const { of, edited } = answersTo('lease', 'Storage', 'LockService');

const STALE = /the storage accepts token \d+ after token \d+/;

export const lease: Answers = {
  id: 'lease',
  starter: STALE,
  correct: {
    'the token of the last line': of(`save({ token }, line) {
      if (token < parseInt(this.lines.at(-1) ?? '0')) throw new Refused();
      this.lines.push(line);
    }`),
    'the expiry time as the fencing token': edited(
      'lease.token <',
      'lease.expires <',
      '= lease.token',
      '= lease.expires',
    ),
  },
  wrong: {
    'does nothing': [of('save() {}'), /was acknowledged, but is not in the file/],
    'refuses everything': [of(''), /cannot write|must succeed/],
    'trusts its own clock': [
      of(
        `async save({ expires }, line) {
        if ((await this.clock()) > expires) throw new Refused();
        this.lines.push(line);
      }`,
      ),
      STALE,
    ],
    'asks the lock service and then writes': [
      of(`async save({ token }, line) {
        if ((await this.one(LockService).current()).token !== token) throw new Refused();
        this.lines.push(line);
      }`),
      STALE,
    ],
    'keeps the token in memory': [
      edited('this.records.token ??', 'this.token ??', 'this.records.token =', 'this.token ='),
      /storage crashes.*accepts token/,
    ],
    'rejects an equal token': [edited('lease.token <', 'lease.token <='), /alice’s write must succeed/],
    'drops a stale write silently': [
      edited("throw new Refused('stale token')", 'return'),
      /was acknowledged, but is not in/,
    ],
    'sorts the lines by token': [
      of('save(lease, line) { this.lines = [...this.lines, line].sort((a, b) => parseInt(a) - parseInt(b)); }'),
      /a line of the file has changed/,
    ],
  },
};
