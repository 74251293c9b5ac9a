/**
 * Selects the writes that a timeline has room for. Each kind of problem comes before any routine write. A timeline
 * lists the API writes that led to a violation. A write has a `problem` if it shows one, such as a restart, and that
 * text is its kind.
 */
import type { KubeObject } from '../../../../api/object.ts'
import { reportsReady } from '../../../../conditions/functions/objects.ts'
import { groupBy } from '../../../../std/group-by.ts'
import { unique } from '../../../../std/lists.ts'
import { counted } from '../../../../std/plural.ts'
import type { RecordedEntry } from './write-entries.ts'

const MAX_CHANGES = 8
const MAX_PROBLEMS = 8

/** This many of the latest writes are shown besides the problems. */
const MIN_LATEST = 3

const uidOfEntry = ({ object }: RecordedEntry): string => object!.metadata.uid

/** The selected entries, each with the message to show. `current` has the objects at the violation. */
export function selectedWrites(
  writes: readonly RecordedEntry[],
  current: readonly KubeObject[],
): ReadonlyMap<RecordedEntry, string> {
  // A repeated change, such as a restart, is shown once, at its first occurrence.
  const newestFirst = [...new Map(writes.toReversed().map((entry) => [entry.message, entry])).values()]
  const readyObjects = current.filter(reportsReady)
  const ready = new Set(readyObjects.map(({ metadata }) => metadata.uid))
  const problems = newestFirst.filter(({ problem }) => problem)
  const kinds = [...groupBy(problems, ({ problem }) => problem!).values()].slice(0, MAX_PROBLEMS)
  // A Pod that has not recovered explains more than one that has.
  const examples = kinds.map((kind) => kind.find((entry) => !ready.has(uidOfEntry(entry))) ?? kind[0]!)
  const others = newestFirst.filter((entry) => !examples.includes(entry))
  const shown = [...examples, ...others.slice(0, Math.max(MIN_LATEST, MAX_CHANGES - examples.length))]
  const messages = new Map(shown.map((entry) => [entry, entry.message]))
  for (const [index, example] of examples.entries()) {
    const kind = kinds[index]!
    const named = kind.filter((entry) => messages.has(entry)).map(uidOfEntry)
    const omitted = unique(kind.map(uidOfEntry)).filter((uid) => !named.includes(uid)).length
    if (omitted > 0)
      messages.set(example, `${example.message} (similar for ${counted(omitted, `more ${example.object!.kind}`)})`)
  }
  return messages
}
