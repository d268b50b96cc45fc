/** The worker that runs the what-ifs of a player. */
import type { WhatIfRequest } from '../../src/player/deck';
import { runWhatIf } from '../../src/player/what-if';

addEventListener('message', ({ data }: MessageEvent<WhatIfRequest>) => postMessage(runWhatIf(data)));
