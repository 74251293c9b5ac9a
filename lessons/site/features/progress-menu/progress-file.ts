/** Exports, imports and erases the learner's progress. Each feature says in its `transfer.ts` which of its stores take part. */
import { fieldsOf } from '../../platform/define-store.ts'
import type { ImportedPart, Transfer } from '../../platform/transfer.ts'

export const ALL_TRANSFERS: readonly Transfer[] = Object.values(
  import.meta.glob<readonly Transfer[]>('../*/transfer.ts', { import: 'TRANSFERS', eager: true }),
).flat()

const PARTS = ALL_TRANSFERS.flatMap(({ file }) => file ?? [])

/**
 * Each version only adds fields, so a file is migrated by leaving the stores of its absent fields as they are. Version 2
 * added `solutions` and `lastLesson`, version 3 `promises`, and version 4 `invariants` and `drafts`.
 */
export const PROGRESS_FILE_VERSION = 4

const FORMATS: readonly unknown[] = Array.from(
  { length: PROGRESS_FILE_VERSION },
  (_, index) => `kubefold progress ${index + 1}`,
)

export interface ProgressFile {
  /** How much each field holds. */
  readonly counts: Readonly<Record<string, number>>
  readonly parts: readonly ImportedPart[]
}

export function exportAllProgress(): string {
  const fields = Object.fromEntries(PARTS.map(({ field, write }) => [field, write()]))
  return `${JSON.stringify({ format: FORMATS.at(-1), ...fields }, null, 2)}\n`
}

function fieldsIn(text: string): Readonly<Record<string, unknown>> {
  try {
    return fieldsOf(JSON.parse(text))
  } catch {
    return {}
  }
}

/** Undefined if any part of the file is invalid. */
export function readProgressFile(text: string): ProgressFile | undefined {
  const fields = fieldsIn(text)
  if (!FORMATS.includes(fields.format) || fields.exercises === undefined) return undefined
  const counts: Record<string, number> = {}
  const parts: ImportedPart[] = []
  for (const { field, read } of PARTS) {
    if (fields[field] === undefined) continue
    const part = read(fields[field])
    if (!part) return undefined
    counts[field] = part.count
    parts.push(part)
  }
  return { counts, parts }
}

/** Merges an exported file into the stored progress. Returns false if the file is invalid, or a part could not be stored. */
export const importAllProgress = (text: string): boolean =>
  readProgressFile(text)
    ?.parts.map((part) => part.merge())
    .every(Boolean) ?? false

/** Only a database takes time to erase. The rest is erased at once, even if the browser blocks that database. */
export async function eraseAllProgress(): Promise<void> {
  await Promise.allSettled(ALL_TRANSFERS.map(({ erase }) => erase?.()))
}
