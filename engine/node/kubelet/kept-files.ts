/** Writes a changed mount back to its source: the container's writable layer, a Pod volume or the host. */
import { type Mount, noFiles } from '../../images/file-tree.ts'
import type { Turn } from '../turn.ts'
import { measureLater } from './disk-limits.ts'
import { keepHostFiles } from './host-path.ts'
import type { PodRecord } from './pod-record.ts'
import { grafted } from './sub-path.ts'

export function keepMount(turn: Turn, record: PodRecord, mount: Mount): PodRecord {
  const [kind, name = ''] = splitFirst(mount.source, ' ')
  if (kind === 'layer') return measureLater(turn, { ...record, layers: { ...record.layers, [name]: mount.files } })
  const [owner, sub = ''] = splitFirst(name, '\n')
  if (kind === 'host') {
    keepHostFiles(turn, `${owner}${sub}`, mount.files)
    return record
  }
  const files = sub ? grafted(record.volumes[owner] ?? noFiles, sub, mount.files) : mount.files
  return measureLater(turn, { ...record, volumes: { ...record.volumes, [owner]: files } })
}

const splitFirst = (text: string, mark: string): readonly [string, string | undefined] => {
  const index = text.indexOf(mark)
  return index < 0 ? [text, undefined] : [text.slice(0, index), text.slice(index + 1)]
}
