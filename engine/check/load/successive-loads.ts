/**
 * Loads the same paths with the same flags again and again: after each save under `--watch`, and with fewer outlines under `--base`. Each
 * load takes over what is unchanged since the last.
 */
import { optimizationsEnabled } from '../../std/cache.ts'
import type { Config } from '../model/config.ts'
import type { FileTree } from '../model/file-tree.ts'
import type { Reuse } from './files/discovery-context.ts'
import { isSameData } from './reuse/same-data.ts'
import { rememberAnswers } from './reuse/traced-files.ts'
import { loadRevision, type Revision, type RevisionOptions } from './revision.ts'

type Steps = Reuse['steps']

export interface RecordedLoad {
  readonly revision: Revision
  /** For the base, which removes the steps that it takes over. */
  readonly steps: Steps
}

/** A revision is valid only until the next one is loaded. Loads of the same `files` must see the same contents. */
export type SuccessiveLoader = (files: FileTree, options: RevisionOptions) => RecordedLoad

/** The functions in a result can keep parts of the load that made it. Starting afresh after this many loads bounds that memory. */
export const MAX_LINKED_LOADS = 25

interface PreviousLoad {
  readonly files: FileTree
  readonly config: Config
  readonly steps: Steps
  readonly linkedLoads: number
}

/** Any step may depend on the Config. `target` holds functions that follow from the version. */
export const isSameConfig = ({ target: _old, ...old }: Config, { target: _next, ...next }: Config): boolean =>
  isSameData(old, next)

function copyOf(...tables: readonly Steps[]): Steps {
  const copy: Steps = new Map()
  for (const table of tables)
    for (const [name, recorded] of table) copy.set(name, [...(copy.get(name) ?? []), ...recorded])
  return copy
}

export function successiveLoader(): SuccessiveLoader {
  let previous: PreviousLoad | undefined
  return (files, options) => {
    const { config } = options
    const isSameRevision = previous?.files === files
    if (
      previous &&
      !isSameRevision &&
      (previous.linkedLoads >= MAX_LINKED_LOADS || !isSameConfig(previous.config, config))
    )
      previous = undefined
    const earlier: Steps = previous?.steps ?? new Map()
    const steps: Steps = new Map()
    try {
      const revision = loadRevision(files, { ...options, reuse: { mode: 'record', steps, earlier } })
      return { revision, steps: copyOf(steps) }
    } finally {
      // Each load of a change needs only some of the steps: the first the scan and the outlines, the others what is reached.
      const kept = isSameRevision || options.isOutlined ? copyOf(steps, earlier) : copyOf(steps)
      previous = { files, config, steps: kept, linkedLoads: (previous?.linkedLoads ?? 0) + 1 }
      // Each result refers to these tables through its options.
      steps.clear()
      earlier.clear()
    }
  }
}

/** Loads a revision that has no base. */
export function loadNext(loader: SuccessiveLoader | undefined, tree: FileTree, options: RevisionOptions): Revision {
  if (!loader || !optimizationsEnabled()) return loadRevision(tree, options)
  const { files, forget } = rememberAnswers(tree)
  try {
    return loader(files, options).revision
  } finally {
    forget()
  }
}
