/** *Previous Lesson*. VS Code's own history has only editors, so *Go Back* cannot return within a course tab. */
import { Disposable, Uri, commands, window } from 'vscode';
import { courseStateOf, courseTabs, isCourseTab, lessonChanged } from './course-state';
import type { CourseTab } from './course-state';
import { showPreviousLesson } from './open-lesson';

export function registerPreviousLesson(): Disposable {
  /** The active course tab, and its earlier lessons at the time when it became active. */
  let entered: { readonly address: string | undefined; readonly earlier: string } | undefined;
  const contexts = new Map<string, boolean>();
  updateContexts();
  return Disposable.from(
    commands.registerCommand('faultline.previousLesson', async (argument: unknown) => {
      const tab = tabOf(argument);
      if (tab !== undefined) await showPreviousLesson(tab);
    }),
    lessonChanged.on(updateContexts),
    window.tabGroups.onDidChangeTabs(updateContexts),
    window.tabGroups.onDidChangeTabGroups(updateContexts),
  );

  function updateContexts(): void {
    const address = activeCourseTab()?.input.uri;
    const earlier = (address && courseStateOf(address)?.earlier.join()) ?? '';
    if (entered === undefined || entered.address !== address?.path) entered = { address: address?.path, earlier };
    setContext('faultline.hasPreviousLesson', earlier !== '');
    // The key of *Go Back* undoes the moves within the tab, and then returns to the previous editor as usual.
    setContext('faultline.hasMovedInCourse', earlier !== '' && earlier !== entered.earlier);
  }

  function setContext(key: string, value: boolean): void {
    if ((contexts.get(key) ?? false) !== value) void commands.executeCommand('setContext', key, value);
    contexts.set(key, value);
  }
}

/** The title bar passes the address of its tab. */
function tabOf(argument: unknown): CourseTab | undefined {
  if (!(argument instanceof Uri)) return activeCourseTab();
  return [activeCourseTab(), ...courseTabs()].find((tab) => tab?.input.uri.path === argument.path);
}

function activeCourseTab(): CourseTab | undefined {
  // A window has no group until its tabs are known.
  const tab = window.tabGroups.all.length === 0 ? undefined : window.tabGroups.activeTabGroup.activeTab;
  return isCourseTab(tab) ? tab : undefined;
}
