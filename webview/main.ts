/** Entry point of the webview. */
import './webview.css';
import { startApp } from './shell/app';
import { defineControls } from './controls';

defineControls();
startApp(document.getElementById('app') ?? document.body);
