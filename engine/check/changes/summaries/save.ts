/** Stores a summary of each unit that a run of `--base` has rendered, so that the next run can skip it. */

import { distinctBy } from '../../../std/lists.ts'
import { unlessFailing } from '../../../std/unless-failing.ts'
import type { ApplicationOptions } from '../../deploy/cluster/installation.ts'
import { outlinesOf } from '../../load/outline/outlines.ts'
import { hasLookedForSummaries, NO_SUMMARY } from '../../load/outline/units.ts'
import type { Revision } from '../../load/revision.ts'
import { unreadKeysOf } from '../../load/unused-values/summarised-values.ts'
import type { FieldPath } from '../../model/identity.ts'
import type { ResultCache } from '../../model/query-store.ts'
import type { Secrets } from '../../model/secrets.ts'
import { readNamedFiles } from '../../queries/named-files.ts'
import { recordedInputsOf } from '../../queries/store.ts'
import { loadStored, saveStored } from '../../queries/stored.ts'
import { type Deployment, deploymentsOf } from './deployments.ts'
import { type RenderedUnit, renderedUnitsOf } from './rendered-units.ts'
import { type SummaryContext, storableSummaryOf } from './storable.ts'

function unreadPathsOf(revisions: readonly Revision[], deployments: readonly Deployment[]): readonly FieldPath[] {
  const { files } = revisions[0]!
  const outlines = outlinesOf(revisions.flatMap(({ applications }) => applications))
  const keys = [
    ...deployments.flatMap(({ applications }) => unreadKeysOf(files, applications)),
    ...outlines.flatMap(({ summary }) => summary?.unreadKeys ?? []),
  ]
  const paths = keys.map(({ path }) => path)
  return distinctBy(paths, (path) => JSON.stringify(path))
}

function saveSummary(cache: ResultCache, unit: RenderedUnit, context: SummaryContext): void {
  const { memo, deployment } = unit
  const key = cache.digestOf([memo.name, memo.key])
  // An entry point may have asked for the objects of a source that has a summary already.
  if (!deployment && loadStored(cache, key, memo.inputs!)) return
  const summary = storableSummaryOf(unit, context)
  readNamedFiles(recordedInputsOf(memo), summary)
  saveStored(cache, key, memo.reads.list, summary ?? NO_SUMMARY, context.secrets)
}

/** Does nothing unless the load has looked for summaries. A unit that both revisions have is summarised as the last one deploys it. */
export function saveSummaries(
  revisions: readonly Revision[],
  optionsOf: (revision: Revision) => ApplicationOptions,
  secrets: Secrets,
): void {
  const { files } = revisions[0]!
  const store = files.queries!
  if (!store.recording?.isConsistent || !hasLookedForSummaries(store)) return
  const { cache } = store.recording
  const deployments = new Map(revisions.flatMap((revision) => [...deploymentsOf(cache, revision, optionsOf(revision))]))
  const context: SummaryContext = { files, secrets, unreadPaths: unreadPathsOf(revisions, [...deployments.values()]) }
  for (const unit of renderedUnitsOf(store, deployments)) unlessFailing(() => saveSummary(cache, unit, context))
}
