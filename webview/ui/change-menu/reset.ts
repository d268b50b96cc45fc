/** The texts of *Reset*, in the editor and the player. */

export const RESET_TITLE = 'Remove all changes';
export const CHANGES_REMOVED = 'Your changes were removed.';
