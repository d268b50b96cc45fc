/** Entry point of the webview. */
import './webview.css';
import { startApp } from './shell/app';
import { defineControls } from './controls';
import { keepUndoInFields } from './ui/field-undo';

defineControls();
keepUndoInFields();
startApp(document.getElementById('app') ?? document.body);
