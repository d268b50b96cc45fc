/** Chooses the course tab for a bundled scenario, and moves a tab between lessons. */
import { ViewColumn, commands, window } from 'vscode';
import type { Uri } from 'vscode';
import { SCENARIO_EDITOR } from '../view/editor-ids';
import { courseStateOf, courseTabs, lessonText, setCourseState, unusedAddress, withLesson } from './course-state';
import type { CourseState, CourseTab } from './course-state';

/** `column` is that of a new tab, if no open course tab is suitable. */
export async function openLesson(uri: Uri, column: ViewColumn, isForCell: boolean): Promise<void> {
  const tab = tabFor(uri, column);
  if (tab === undefined) return openCourseTab(withLesson(undefined, uri, isForCell), column);
  await moveTab(tab, withLesson(courseStateOf(tab.input.uri), uri, isForCell));
}

/** Replaces the lesson of a tab, as *Next lesson* does. */
export function continueInTab(tab: CourseTab, uri: Uri): Promise<void> {
  return moveTab(tab, withLesson(courseStateOf(tab.input.uri), uri), true);
}

/** Resolves to false if the tab has no earlier lesson. */
export async function showPreviousLesson(tab: CourseTab): Promise<boolean> {
  const { earlier = [] } = courseStateOf(tab.input.uri) ?? {};
  const lesson = earlier.at(-1);
  if (lesson !== undefined) await moveTab(tab, { lesson, earlier: earlier.slice(0, -1) }, true);
  return lesson !== undefined;
}

function tabFor({ path }: Uri, column: ViewColumn): CourseTab | undefined {
  const active = window.tabGroups.activeTabGroup;
  const isInActiveGroup = ({ group }: CourseTab): boolean => group.viewColumn === active.viewColumn;
  const rankOf = (tab: CourseTab): number => 2 * Number(isInActiveGroup(tab)) + Number(isVisible(tab));
  const tabs = courseTabs().sort((a, b) => rankOf(b) - rankOf(a));
  const showing = tabs.find(({ input }) => courseStateOf(input.uri)?.lesson === path);
  if (showing !== undefined) return showing;
  const replaceable = tabs.filter(({ isPinned }) => !isPinned);
  if (column === ViewColumn.Beside) return replaceable.find((tab) => !isInActiveGroup(tab));
  if (column !== ViewColumn.Active) return replaceable.find(({ group }) => group.viewColumn === column);
  // An empty group is the place that the reader has made for a second lesson.
  if (active.tabs.length === 0) return undefined;
  // A course beside the reader's notes is reused, so that the lesson does not cover them.
  return replaceable.find((tab) => isInActiveGroup(tab) || isVisible(tab));
}

async function moveTab(tab: CourseTab, state: CourseState, preserveFocus = false): Promise<void> {
  const [address, column] = [tab.input.uri, tab.group.viewColumn];
  const tabsOfAddress = (): CourseTab[] => courseTabs().filter(({ input }) => input.uri.path === address.path);
  // The halves of a split share their address, so the half that leaves the lesson needs its own.
  if (tabsOfAddress().length > 1 && state.lesson !== courseStateOf(address)?.lesson) {
    await openCourseTab(state, column);
    const replaced = tabsOfAddress().find(({ group }) => group.viewColumn === column);
    if (replaced !== undefined) await window.tabGroups.close(replaced, true);
    return;
  }
  await setCourseState(address, state);
  if (preserveFocus) return;
  if (window.tabGroups.activeTabGroup.activeTab === tab)
    await commands.executeCommand('workbench.action.focusActiveEditorGroup');
  else await openAddress(address, column);
}

async function openCourseTab(state: CourseState, column: ViewColumn): Promise<void> {
  const address = unusedAddress();
  // The text loads while VS Code builds the tab, which reports a failure.
  lessonText(state.lesson).catch(() => {});
  await setCourseState(address, state);
  await openAddress(address, column);
}

/** A preview tab would be replaced by the next file, with its page and the reader's changes. */
async function openAddress(address: Uri, viewColumn: ViewColumn): Promise<void> {
  await commands.executeCommand('vscode.openWith', address, SCENARIO_EDITOR, { viewColumn, preview: false });
}

function isVisible(tab: CourseTab): boolean {
  return tab.group.activeTab === tab;
}
