// @module-tag slow
import { testChapter } from './chapter';

testChapter('ch7');
