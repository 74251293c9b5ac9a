/** Decides which file the Files tab opens with, and which files it folds away. */
import { cleanPath } from '#engine/kubectl/paths.ts'
import { isProject } from '#exercises/scene-names.ts'

export const ADD_ONS = 'add-ons/'

export const isAddOn = (file: string): boolean => file.startsWith(ADD_ONS)

export interface FileGroups {
  readonly own: readonly string[]
  readonly samples: readonly string[]
  readonly addOns: readonly string[]
}

/** `defaults` are the unchanged default files. */
export const groupFiles = (files: readonly string[], defaults: readonly string[]): FileGroups => ({
  own: files.filter((file) => !isAddOn(file) && !defaults.includes(file)),
  samples: defaults.filter((file) => !isAddOn(file)),
  addOns: files.filter(isAddOn),
})

/** The file that was saved last, or else one of the exercise, or else any but an add-on. `saved` is oldest first. */
export const fileToOpen = (files: readonly string[], saved: readonly string[]): string | undefined =>
  saved.findLast((file) => files.includes(file)) ??
  files.find((file) => file.startsWith('scene/')) ??
  files.find((file) => !isAddOn(file))

/** Where new files go. Only the files in this folder count in the project. */
export const workFolderOf = (preset: string | undefined): string => (isProject(preset) ? 'shop/' : '')

const HOME_PREFIX = '/home/learner/'

/**
 * The normalised path of a name that the user has typed, from the home directory if it is in there. A name without a folder
 * goes into `folder`. It is undefined for a name that can only be a directory.
 */
export function pathOfNewFile(typed: string, folder: string): string | undefined {
  if (/(^|\/)\.{0,2}$/.test(typed)) return undefined
  const name = typed.includes('/') ? typed.replace(/^~\//, HOME_PREFIX) : folder + typed
  const path = cleanPath(name.startsWith('/') ? name : HOME_PREFIX + name)
  return path.startsWith(HOME_PREFIX) ? path.slice(HOME_PREFIX.length) : path
}
