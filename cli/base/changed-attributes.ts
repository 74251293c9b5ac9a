/** Finds the files that git checks out differently after a change, because it edits a `.gitattributes` or moves them under other patterns. */
import { join, parentOf } from '../../engine/check/model/files/paths.ts'
import { jsonEquals } from '../../engine/std/json-value.ts'
import { ATTRIBUTES_FILE, type Conversion } from './attributes.ts'
import type { Commit, Entry } from './objects.ts'
import { warnAboutBase } from './warn.ts'

/** The checkouts of one blob with the old attributes and with the new ones. They differ. */
interface ChangedCheckout {
  readonly before: Uint8Array
  readonly after: Uint8Array
}

interface ComparedRevisions {
  readonly commit: Commit
  readonly inBase: () => Conversion
  readonly inWorkTree: () => Conversion
  /** Whether the file is the same in both revisions, or absent from both. */
  readonly isUnchanged: (path: string) => boolean
  /** Where the work tree has the file now. */
  readonly newPathOf: (entry: Entry) => string
}

/**
 * The returned function gives undefined for a file that is checked out as before, and, after a warning, for one that
 * cannot be compared.
 */
export function changedCheckoutFinder(revisions: ComparedRevisions): (entry: Entry) => ChangedCheckout | undefined {
  const { commit, inBase, inWorkTree, isUnchanged, newPathOf } = revisions
  const byFolder = new Map<string, boolean>()
  const byEntry = new Map<Entry, ChangedCheckout | undefined>()

  function hasSameAttributeFiles(folder: string): boolean {
    if (!byFolder.has(folder)) {
      const inheritsSame = folder === '.' || hasSameAttributeFiles(parentOf(folder))
      byFolder.set(folder, inheritsSame && isUnchanged(join(folder, ATTRIBUTES_FILE)))
    }
    return byFolder.get(folder)!
  }

  function compare(entry: Entry): ChangedCheckout | undefined {
    const path = newPathOf(entry)
    const hasSamePatterns = hasSameAttributeFiles(parentOf(entry.path))
    if (hasSamePatterns && path === entry.path) return undefined
    // A file that only moved has the same `.gitattributes` above its old path, so git need not be asked about the base.
    const oldConversion = hasSamePatterns ? inWorkTree() : inBase()
    const oldAttributes = oldConversion.attributesOf(entry.path)
    const newAttributes = inWorkTree().attributesOf(path)
    if (jsonEquals(oldAttributes, newAttributes)) return undefined
    const hasFilter = [oldAttributes, newAttributes].some(({ filter = 'unset' }) => filter !== 'unset')
    const before = !hasFilter && oldConversion.convert(entry, commit.read(entry))
    const after = !hasFilter && inWorkTree().convert({ ...entry, path }, commit.read(entry))
    if (before && after) return Buffer.compare(before, after) === 0 ? undefined : { before, after }
    const reason = hasFilter ? 'its filter is not run' : 'git could not convert it'
    warnAboutBase(
      `the git attributes of ${path} have changed, but their effect is not compared, because ${reason}. Check out the base into a folder, and give that to --base`,
    )
    return undefined
  }

  return (entry) => {
    if (!byEntry.has(entry)) byEntry.set(entry, compare(entry))
    return byEntry.get(entry)
  }
}
