/** Lists the files of a drop or of a file dialog, without reading them. */
import { IMPORT_LIMITS, isIgnored } from '#shared/files/limits.ts'
import type { ChosenFile } from './read-chosen.ts'

/** A browser returns the entries of a large folder in several batches. */
async function entriesOf(folder: FileSystemDirectoryEntry): Promise<readonly FileSystemEntry[]> {
  const reader = folder.createReader()
  const entries: FileSystemEntry[] = []
  for (;;) {
    const batch = await new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject))
    if (batch.length === 0) return entries
    entries.push(...batch)
  }
}

/** It stops once there are too many files, and does not look into folders that are left out. */
export async function listFiles(items: readonly (FileSystemEntry | File)[]): Promise<readonly ChosenFile[]> {
  const chosen: (ChosenFile | Promise<ChosenFile>)[] = []
  let count = 0
  const visit = async (entry: FileSystemEntry, path: string): Promise<void> => {
    if (count > IMPORT_LIMITS.count) return
    if (isIgnored(entry.name)) return void chosen.push({ path })
    if (entry.isFile) {
      count++
      const opened = new Promise<File>((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject))
      return void chosen.push(opened.then((file) => ({ path, file })).catch(() => ({ path })))
    }
    const children = await entriesOf(entry as FileSystemDirectoryEntry).catch(() => void chosen.push({ path }))
    for (const child of children ?? []) await visit(child, `${path}/${child.name}`)
  }
  for (const item of items) {
    if (!(item instanceof File)) await visit(item, item.name)
    else {
      const path = item.webkitRelativePath || item.name
      chosen.push(path.split('/').some(isIgnored) ? { path } : { path, file: item })
    }
  }
  return Promise.all(chosen)
}
