/** This journey has its own test file, because it opens a window for each of three clones. */
import { journeysInWindow } from './journey';
import { meetAfterHomework } from './journeys/club-month';

const journey = journeysInWindow({ height: 720 });

journey('the moderator finds every note of two members’ homework', meetAfterHomework);
