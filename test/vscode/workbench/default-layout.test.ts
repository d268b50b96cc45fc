/** A new reader's window: VS Code's default layout with the side bar, Chat and Welcome, on a laptop. */
import { defaultLayout } from '../../../scripts/vscode/profile.mjs';
import { journeysInWindow } from './journey';
import { takeFirstLessons } from './journeys/first-lessons';

/** A full-HD screen with 150 % scaling and a taskbar. */
const WINDOW = { width: 1280, height: 672 };
const settings = { ...defaultLayout, 'workbench.startupEditor': undefined };
const journey = journeysInWindow({ ...WINDOW, settings, keepsLayout: true });

journey('gets from the walkthrough through two lessons and their tasks', takeFirstLessons);
