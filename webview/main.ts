/** Entry point of the webview. */
import './webview.css';
import { startPage } from './shell/page/page';
import type { PageStart } from './shell/page/page';
import { defineControls } from './controls';

/** Defined by the page's inline script. Ends its buffering. */
declare function takePageStart(): PageStart;

defineControls();
startPage(document.getElementById('app') ?? document.body, takePageStart());
