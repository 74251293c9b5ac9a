/**
 * The index of applications, with which `--base` renders only what a change reaches.
 *
 * Suppose that a change edits one of the 40 applications of a cluster. To check it, kubefold needs the objects of the other 39 too: they
 * may define what it refers to, or refer to what it removes. The index keeps these between runs, in the result cache. For each Flux or
 * Argo CD object, it has what the render read, and an entry with what the application defines (`entry.ts`). While every read has the same
 * answer, the entry stands in for the render.
 *
 * The index changes no report. An entry that is stale, damaged or missing only means that the application is rendered. So is one that
 * turns out to be affected (`changes/load-base.ts`). `tests/shortcuts/index.nightly.test.ts` compares the reports with and without it.
 */
import { lazy } from '../../../std/cache.ts'
import { unlessFailing } from '../../../std/unless-failing.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import type { QueryInputs, Read, Recording } from '../../model/files/query-store.ts'
import type { Secrets } from '../../model/objects/secrets.ts'
import { readNamedFiles } from '../../queries/named-files.ts'
import { addRead, askAgain, newReads, observedInputs, withEarlierAnswers } from '../../queries/reads.ts'
import { isStorable } from '../../queries/storable.ts'
import { findStored, type StoredValue, saveStored } from '../../queries/stored.ts'
import type { RenderedApplication } from '../gitops/tool.ts'
import { type ApplicationEntry, applicationFrom, entryOf } from './entry.ts'

/** `deployed` grows while an entry point is rendered. The other inputs give the same answers during the whole run. */
type RenderInputs = QueryInputs & { readonly files: FileTree; readonly deployed: object }

export interface IndexedRender<Inputs extends RenderInputs> {
  /** The ID of the render, which is the same in the old and the new revision. */
  readonly unit: string
  /** All that `render` depends on, apart from `inputs`. */
  readonly key: unknown
  readonly inputs: Inputs
  readonly render: (inputs: Inputs) => readonly RenderedApplication[]
  /** False for an application that must always be rendered. */
  readonly isIndexable: (application: RenderedApplication) => boolean
}

type Entries = readonly ApplicationEntry[]

/** The reads that count a file as deployed. `findStored` has only scanned the files. */
const isUseOfFile = ({ method, parameters: [, purpose] }: Read): boolean => method === 'read' && purpose === undefined

function fromEntries<Inputs extends RenderInputs>(
  { value, reads }: StoredValue<Entries>,
  { unit, inputs, render }: IndexedRender<Inputs>,
): readonly RenderedApplication[] {
  // A late render must see the cluster as it was at this point.
  const deployed = withEarlierAnswers('deployed', inputs.deployed, reads)
  const rendered = lazy(() => {
    return render({ ...inputs, deployed })
  })
  return value.map((entry, position) => applicationFrom(entry, unit, () => rendered()[position]!))
}

/** The entries can be stored only once the whole input is loaded, because any other application may make one of their values secret. */
function renderForIndex<Inputs extends RenderInputs>(
  recording: Recording,
  key: string,
  { inputs, render, isIndexable }: IndexedRender<Inputs>,
): readonly RenderedApplication[] {
  const reads = newReads()
  const observed = observedInputs(
    () => inputs,
    (read) => addRead(reads, read),
  )
  const applications = render(observed)
  if (!applications.every(isIndexable)) return applications
  // Findings cite lines, which an edit may move without changing any object.
  const described = applications.map(({ manifests: _, delivery: __, release, ...description }) => [
    description,
    release?.helmOptions.place,
  ])
  const readsOfRender = unlessFailing(() => {
    readNamedFiles(observed, described, 'scan')
    return [...reads.list]
  })
  if (!readsOfRender) return applications
  const store = (secrets: Secrets): void => {
    const entries = applications.map(entryOf)
    if (entries.every((entry) => entry && isStorable(entry, secrets)))
      saveStored(recording.cache, key, readsOfRender, entries, secrets)
  }
  recording.pendingStores.push(store)
  return applications
}

/** The applications of one Flux or Argo CD object: from the index if it has them, and otherwise rendered and added to it. */
export function indexedOrRendered<Inputs extends RenderInputs>(
  recording: Recording,
  request: IndexedRender<Inputs>,
): readonly RenderedApplication[] {
  const { unit, inputs } = request
  const key = unlessFailing(() => recording.cache.digestOf(['application', request.key]))
  if (!key) return request.render(inputs)
  const stored = unlessFailing(() => findStored<Entries>(recording.cache, key, inputs))

  // The new revision is loaded first. If it has not used the same entries, the application has changed, and has to be rendered anyway.
  const { firstLookups } = recording
  if (!firstLookups.has(unit)) firstLookups.set(unit, stored && { id: stored.id, value: fromEntries(stored, request) })
  const first = firstLookups.get(unit)
  if (!stored) return renderForIndex(recording, key, request)
  if (first?.id !== stored.id) return request.render(inputs)

  for (const read of stored.reads.filter(isUseOfFile)) askAgain(inputs, read)
  return first.value as readonly RenderedApplication[]
}
