import { expect, test } from 'vitest';
import { remarksIn } from '../../src/notes/remarks/inserted-remarks';
import type { ReaderNote } from '../../src/notes/user/notes-file';
import { privateCopies } from '../../src/notes/remarks/private-copies';

const PRIVATE_NOTE = { author: 'Anna', heading: 'The reply is lost.', text: 'Our billing had this bug.' } as ReaderNote;

test.for([
  ['Anna (step 3, “The reply is lost”)', 1],
  ['Anna (step 4, “alice retries”)', 0],
  ['Boris (step 3, “The reply is lost”)', 0],
] as const)('a fully reworded remark by %s matches %i private notes', ([label, count]) => {
  const remarks = remarksIn(`> **Remark by ${label}:** Customers were charged twice at work.\n`);
  expect(remarks).toHaveLength(1);
  expect(privateCopies(remarks, [PRIVATE_NOTE], [])).toHaveLength(count);
});
