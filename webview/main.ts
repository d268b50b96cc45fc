/** Entry point of the webview. */
import './webview.css';
import { startApp } from './shell/app';
import { defineControls } from './controls';
import type { PageStart } from './store/host/transport';
import { createViewScope } from './ui/view-scope';

/** Defined by the page's inline script. Ends its buffering. */
declare function takePageStart(): PageStart;

defineControls();
startApp(
  createViewScope(document.getElementById('app') ?? document.body, new AbortController().signal),
  takePageStart(),
);
