/** Journeys with scenario files of the workspace. */
import { journeysInWindow } from './journey';
import { controlsInThemes } from './journeys/controls-in-themes';
import { dragAfterUndo, dragAtEnding, dragSlider, switchRemedy } from './journeys/drag-controls';
import { editOnDiagram } from './journeys/edit-on-diagram';
import { exportAndThemes, exportComparison } from './journeys/export-and-themes';
import { findFailures } from './journeys/find-failures';
import { mergeHomework } from './journeys/homework';
import { keepOwnWork } from './journeys/own-work';
import { stepAndEditSource } from './journeys/step-and-edit-source';
import { twoWindows } from './journeys/two-windows';
import { restoreViewState } from './journeys/view-state';
import { readInCourseTab } from './journeys/course-tab';

const journey = journeysInWindow();

journey('steps to the lost reply, edits the source and fixes an error', stepAndEditSource);
journey('restores the view state after hiding, closing, renaming and reloading', restoreViewState);
journey('edits a scenario on its diagram and saves the changes as a variant', editOnDiagram);
journey('keeps what-ifs and notes through saving, Save As and a reload', keepOwnWork);
journey('finds failures with the command and as a test', findFailures);
journey('exports a picture, and passes the accessibility check in all themes', exportAndThemes);
journey('proposes a writable file for the picture of a comparison', exportComparison);
journey('shows every enabled control with enough contrast in all themes', controlsInThemes);
journey('loses no edit when two windows have the same file open', twoWindows);
journey('merges the what-ifs, notes and puzzle answers of two clones', mergeHomework);
journey('drags a slider, and undoes, compares and keeps its what-if', dragSlider);
journey('drags a slider at the ending of a lesson, and compares its remedy', dragAtEnding);
journey('drags a slider immediately after an Undo', dragAfterUndo);
journey('switches the remedy of a starter on its failing run', switchRemedy);
journey('reads lessons in one tab, and splits, restores and reopens it', readInCourseTab);
