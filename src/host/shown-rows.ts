/** Records what VS Code has read of a tree, and finds the changes. A full refresh costs more than opening an editor. */
import type { TreeItem } from 'vscode';
import { haveSameItems } from '../base/structures/collections';

export interface TreeContent<T> {
  /** The parent of the roots is undefined. An unchanged child must be the same object. */
  childrenOf(parent: T | undefined): T[];
  rowOf(item: T): TreeItem;
}

export interface ShownRows<T> extends TreeContent<T> {
  /** Returns the items whose row or list of children has changed, or undefined if the list of roots has. */
  takeChanges(): T[] | undefined;
}

export function trackShownRows<T>(content: TreeContent<T>): ShownRows<T> {
  const lists = new Map<T | undefined, readonly T[]>();
  const appearances = new Map<T, string>();
  return {
    childrenOf,
    rowOf,
    takeChanges() {
      const changedLists = [...lists].filter(([parent, shown]) => !haveSameItems(shown, childrenOf(parent)));
      const changedRows = [...appearances].filter(([item, shown]) => shown !== appearanceOf(rowOf(item)));
      const items = [...new Set([...changedLists, ...changedRows].map(([item]) => item))];
      return items.every((item): item is T => item !== undefined) ? items : undefined;
    },
  };

  function childrenOf(parent: T | undefined): T[] {
    const children = content.childrenOf(parent);
    lists.set(parent, children);
    return children;
  }

  function rowOf(item: T): TreeItem {
    const row = content.rowOf(item);
    appearances.set(item, appearanceOf(row));
    return row;
  }
}

function appearanceOf(row: TreeItem): string {
  const { label, description, iconPath, tooltip, resourceUri, collapsibleState, accessibilityInformation } = row;
  const tooltipText = typeof tooltip === 'object' ? tooltip.value : tooltip;
  return JSON.stringify([
    label,
    description,
    iconPath,
    tooltipText,
    resourceUri?.path,
    collapsibleState,
    accessibilityInformation,
  ]);
}
