/**
 * Corrects misattributed writes. The recorder matched writes to API calls by object name, so it sometimes swapped a
 * delete with the finalizer removal that followed. Only a delete sets deletionTimestamp, and an object with finalizers
 * is removed by the call that clears them.
 */
import type { RawLine } from './recording.ts'

const isDeletion = ({ call = '' }: RawLine): boolean => call.startsWith('delete')

/** A successful call that was not matched to any write. */
const isUnmatchedCall = ({ call, ev, code }: RawLine): boolean =>
  call !== undefined && ev === undefined && code === undefined

const resourceOf = ({ call = '' }: RawLine): string | undefined => call.split(' ')[1]

const targetsSameObject = (line: RawLine, write: RawLine): boolean =>
  resourceOf(line) === resourceOf(write) &&
  (line.call!.endsWith(` ${write.name}`) || line.call!.startsWith('deletecollection'))

const isMisattributedMark = (line: RawLine): boolean =>
  line.ev === 'MODIFIED' &&
  (line.diff?.metadata as { deletionTimestamp?: string } | undefined)?.deletionTimestamp !== undefined &&
  /^(?:patch|update) /.test(line.call ?? '')

const isMisattributedRemoval = (line: RawLine): boolean =>
  line.ev === 'DELETED' && isDeletion(line) && ((line.is?.finalizers as readonly string[] | undefined)?.length ?? 0) > 0

/** After a graceful delete, it is the kubelet that sets the grace period to zero, just before it removes the Pod. */
const isMisattributedGraceEnd = (line: RawLine): boolean =>
  line.ev === 'MODIFIED' &&
  isDeletion(line) &&
  !line.who?.startsWith('kubelet/') &&
  (line.diff?.metadata as { deletionGracePeriodSeconds?: number } | undefined)?.deletionGracePeriodSeconds === 0 &&
  line.body?.['gracePeriodSeconds'] === undefined

const withCall = (write: RawLine, { t, who, call }: RawLine): RawLine => ({ ...write, t, who: who!, call: call! })

/** Reassigns a misattributed write to the call of its counterpart, or to an unmatched call. */
function reattribute(lines: readonly RawLine[], write: RawLine): RawLine {
  const others = lines.filter(
    (line) => line !== write && resourceOf(line) !== undefined && targetsSameObject(line, write),
  )
  if (isMisattributedMark(write)) {
    const end = others.find((line) => line.name === write.name && isMisattributedRemoval(line))
    const call = end ?? others.findLast((line) => isUnmatchedCall(line) && isDeletion(line) && line.t < write.t)
    return call ? withCall(write, call) : write
  }
  if (isMisattributedGraceEnd(write)) {
    const end = others.find(
      ({ ev, name, who }) => ev === 'DELETED' && name === write.name && who?.startsWith('kubelet/'),
    )
    return end ? withCall(write, end) : write
  }
  if (!isMisattributedRemoval(write)) return write
  const mark = others.find((line) => line.name === write.name && isMisattributedMark(line))
  const call = mark ?? others.find((line) => isUnmatchedCall(line) && !isDeletion(line) && line.t > write.t)
  return call ? withCall(write, call) : write
}

/** Keeps writes in resourceVersion order, and inserts every other line by its time. */
function inOrder(lines: readonly RawLine[]): readonly RawLine[] {
  const ordered = lines.filter(({ ev }) => ev !== undefined)
  for (const line of lines.filter(({ ev }) => ev === undefined)) {
    const position = ordered.findIndex(({ t }) => t > line.t)
    ordered.splice(position < 0 ? ordered.length : position, 0, line)
  }
  return ordered
}

export function fixWriteAttribution(lines: readonly RawLine[]): readonly RawLine[] {
  if (!lines.some((line) => isMisattributedMark(line) || isMisattributedRemoval(line) || isMisattributedGraceEnd(line)))
    return lines
  return inOrder(lines.map((line) => reattribute(lines, line)))
}
