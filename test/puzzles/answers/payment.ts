import { answersTo } from './answer';
import type { Answers } from './answer';

const { edited } = answersTo('payment', 'Shop');

const PAY = "async pay({ order = '', amount = 0 }) {";

export const payment: Answers = {
  id: 'payment',
  starter: /(chargeReply .* is lost|“charge” .* is duplicated.*), the bank has charged \d+ for orders of \d+/,
  correct: {
    'a key from the name and a counter': edited(PAY, `count = 0;\n${PAY}\norder = this.name + ++this.count;`),
    'exponential backoff': edited(
      'for (;;)',
      'for (let ms = 50; ; ms = Math.min(2 * ms, 1000))',
      'within(200',
      'within(ms',
    ),
  },
  wrong: {
    'does nothing': [edited('await this.within(200, this.bank.charge(amount, order));', ''), /reports \d+ as paid/],
    'catches its own ReferenceError': [
      edited('charge(amount, order))', 'charge(amout, order))'),
      /line \d+ of payment.ts fails: ReferenceError: .?amout.? is not defined/,
    ],
    'catches its own ReferenceError, and sleeps': [
      edited('charge(amount, order))', 'charge(amout, order))', 'for (;;)', 'for (; ; await this.sleep(100))'),
      /line \d+ of payment.ts fails, and a catch block hides the error: ReferenceError: .?amout.? is not defined/,
    ],
    'does not retry': [
      edited('this.within(200, this.bank.charge(amount, order))', 'this.bank.charge(amount, order)'),
      /never returns/,
    ],
    'gives up after three attempts': [edited('for (;;)', 'for (let i = 0; i < 3; i++)'), /bank crashes.* as paid/],
    'sends three copies at once': [
      edited(
        'this.within(200, this.bank.charge(amount, order))',
        'Promise.race([1, 2, 3].map(() => this.bank.charge(amount, order)))',
      ),
      /bank crashes.* never returns/,
    ],
    'uses a new key for each retry': [
      edited('charge(amount, order)', 'charge(amount, `${this.random(1e6)}`)'),
      /has charged \d+ for orders/,
    ],
    'uses the amount as the key': [edited('charge(amount, order)', 'charge(amount, `${amount}`)'), /as paid/],
    'uses a counter without the name of the shop': [
      edited(PAY, `count = 0;\n${PAY}\norder = String(++this.count);`),
      /as paid/,
    ],
    'keeps the keys in memory': [
      edited(
        'charge(amount: number',
        'seen = {};\ncharge(amount: number',
        'this.records[key])',
        'this.seen[key])',
        'this.records[key] =',
        'this.seen[key] =',
      ),
      /bank crashes.* has charged \d+ for orders/,
    ],
    'remembers only the last key': [
      edited('this.records[key])', 'this.records.last === key)', 'this.records[key] = true', 'this.records.last = key'),
      /has charged \d+ for orders/,
    ],
    'records the key and charges in two steps': [
      edited(
        'charge(amount: number',
        'async charge(amount: number',
        'this.balance -=',
        'await this.sleep(5);\nthis.balance -=',
      ),
      /as paid/,
    ],
  },
};
