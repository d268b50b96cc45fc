import { answersTo } from './answer';
import type { Answers } from './answer';

const { of, edited } = answersTo('shard', 'Server');

const SEND = "this.one(Server, 'target').receive(this.data)";
const LOST = /was acknowledged, but the \w+ does not return it/;

export const shard: Answers = {
  id: 'shard',
  starter: LOST,
  correct: {
    'a target that merges a repeated copy': edited(
      'if (this.isOwner) return;',
      '',
      'this.data = data;',
      'this.data = { ...data, ...this.data };',
    ),
    'a copy in advance, and a second copy after the source stops': of(`async move() {
      await this.#send({ data: this.data, isFinal: false });
      this.isOwner = false;
      await this.#send({ data: this.data, isFinal: true });
    }
    async #send(message) {
      while (await this.within(300, this.one(Server, 'target').receive(message)).then(() => false, () => true));
    }
    receive({ data, isFinal }) { if (!this.isOwner) [this.data, this.isOwner] = [data, isFinal]; }`),
  },
  wrong: {
    'does nothing': [of('async move() {}'), /the target does not serve a read/],
    'moves no data': [edited('this.data = data;', ''), LOST],
    'does not retry': [edited(`this.within(200, ${SEND})`, SEND), /“receive” from .* is lost, the move never returns/],
    'gives up after three attempts': [
      edited('for (;;)', 'for (let i = 0; i < 3; i++)'),
      /“receive” from .* is (lost|delayed.*), (a |the target does not serve)/,
    ],
    'lets a repeated copy replace newer writes': [edited('if (this.isOwner) return;', ''), LOST],
    'never stops the source': [edited('this.isOwner = false;', ''), /the source serves|does not return it/],
    'resumes after a timeout': [
      edited('// The target may', 'this.isOwner = true; await this.sleep(3000); this.isOwner = false; //'),
      /the source serves|does not return it/,
    ],
    'still serves writes that it also forwards': [
      edited(
        'receive(data:',
        `async put(key, value) {
        if (this.name === 'source' && !this.isOwner) return this.one(Server, 'target').put(key, value);
        return super.put(key, value);
      }\nreceive(data:`,
      ),
      /the source serves a write/,
    ],
  },
};
