/** Whether one path contains another. The paths have forward slashes and are compared as text, so normalise them first. */

/** Whether the path is this folder or lies below it. The folders `/` and `''` contain every absolute path. */
export const isWithin = (path: string, folder: string): boolean =>
  (path.length === folder.length || path[folder.length] === '/' || folder === '/') && path.startsWith(folder)

/** Like `isWithin`, but false for the folder itself. */
export const isBelow = (path: string, folder: string): boolean => path !== folder && isWithin(path, folder)
