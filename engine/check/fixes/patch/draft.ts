/** A draft is a file tree with edits that have not been written. */
import { isWithin } from '../../../std/paths.ts'
import { isEncrypted } from '../../load/files/sops.ts'
import { decodeText } from '../../load/files/text.ts'
import type { FileChange } from '../../model/applications/remedy.ts'
import { type FileTree, isFile } from '../../model/files/file-tree.ts'
import { baseName, parentOf } from '../../model/files/paths.ts'
import { isRemotePath } from '../../model/files/remote-source.ts'
import { objectsIn } from './edit-file.ts'
import { encodeLike, isSameBytes } from './encoding.ts'
import { notEditable } from './not-editable.ts'

/** The tree as it would be after the changes. It shares no builds with `files`. */
export function withChangedFiles(files: FileTree, changes: readonly FileChange[]): FileTree {
  const contents = new Map(
    changes.map(({ path, before, after }) => [
      files.realPath(path),
      encodeLike(before === undefined ? undefined : files.read(path), after),
    ]),
  )
  const { stat, list, read, realPath, normalize, reject, refusal, gitRemotes, locate } = files
  const namesIn = (folder: string): readonly string[] =>
    [...contents.keys()].filter((path) => parentOf(path) === folder).map(baseName)
  return {
    realPath,
    normalize,
    reject,
    ...(refusal && { refusal }),
    ...(gitRemotes && { gitRemotes }),
    ...(locate && { locate }),
    stat: (path) => {
      const bytes = contents.get(realPath(path))
      return bytes ? { isFolder: false, size: bytes.length } : stat(path)
    },
    list: (path) => [...new Set([...list(path), ...namesIn(realPath(path))])],
    read: (path, purpose) => contents.get(realPath(path)) ?? read(path, purpose),
  }
}

export interface Draft {
  readonly files: FileTree
  /** The real paths of the files and folders that may be edited. Undefined allows all. */
  readonly editable: readonly string[] | undefined
  readonly changes: readonly FileChange[]
}

export const treeOf = ({ files, changes }: Draft): FileTree => withChangedFiles(files, changes)

const changeOf = ({ files, changes }: Draft, path: string): FileChange | undefined =>
  changes.find((change) => files.realPath(change.path) === files.realPath(path))

export const exists = (draft: Draft, path: string): boolean =>
  changeOf(draft, path) !== undefined || draft.files.stat(path) !== undefined

export const isEditable = ({ files, editable }: Draft, path: string): boolean =>
  !isRemotePath(path) &&
  files.refusal?.(path) === undefined &&
  (editable?.some((root) => isWithin(files.realPath(path), root)) ?? true)

const outsideCheckedPaths = (path: string): Error =>
  notEditable(`${path} is outside the checked paths (to let --fix write it, check its folder too)`)

/** The current text of a file that is about to be edited. */
export function textToEdit(draft: Draft, path: string): string {
  const changed = changeOf(draft, path)
  if (changed) return changed.after
  if (isRemotePath(path)) throw notEditable('the source is remote')
  if (!isFile(draft.files, path)) throw notEditable(`${path} is not a file`)
  if (!isEditable(draft, path)) throw outsideCheckedPaths(path)
  const bytes = draft.files.read(path)
  const text = decodeText(bytes)
  if (text === undefined || !isSameBytes(encodeLike(bytes, text), bytes))
    throw notEditable(`${path} is not valid UTF-8 or UTF-16`)
  if (/\r(?!\n)/.test(text)) throw notEditable(`${path} has a line that ends with a carriage return alone`)
  return text
}

export function withText(draft: Draft, path: string, after: string): Draft {
  if (!isEditable(draft, path)) throw outsideCheckedPaths(path)
  const changed = changeOf(draft, path)
  if (changed) return { ...draft, changes: draft.changes.map((one) => (one === changed ? { ...one, after } : one)) }
  const before = exists(draft, path) ? textToEdit(draft, path) : undefined
  // SOPS also authenticates the values that it leaves readable, so it would refuse to decrypt the edited file.
  if (objectsIn({ path, text: before ?? '' }).some(isEncrypted)) throw notEditable(`${path} is encrypted with SOPS`)
  return before === after ? draft : { ...draft, changes: [...draft.changes, { path, before, after }] }
}
