/** Decides which entry points of Flux and Argo CD are roots, and which are left over beside the roots. */
import { sum } from '../../../std/lists.ts'
import { parentOf } from '../../model/files/paths.ts'
import type { DeploymentEvidence } from '../../model/findings/deployment-evidence.ts'
import type { Place } from '../../model/findings/finding.ts'
import type { EntryPointFacts } from '../entry-points/facts.ts'
import type { Scope } from './scope.ts'

export interface EntryPointClues {
  readonly scope: Scope
  readonly commentAt: (path: string) => Place | undefined
  /** Whether a command of the pipeline names one of its sources. */
  readonly isApplied: (entry: EntryPointFacts) => boolean
}

const sizeOf = (entries: readonly EntryPointFacts[]): number => sum(entries.map(({ size }) => size))

/** The evidence of each entry point. One that may be applied by hand counts as a root. */
export function entryPointEvidence(
  entries: readonly EntryPointFacts[],
  { scope, commentAt, isApplied }: EntryPointClues,
): ReadonlyMap<EntryPointFacts, DeploymentEvidence> {
  const commentOf = ({ sources }: EntryPointFacts): Place | undefined =>
    sources.flatMap(({ path, file }) => commentAt(path) ?? commentAt(parentOf(file)) ?? [])[0]
  const candidates = entries.filter((entry) => !scope.isExample(entry.label) && !commentOf(entry))
  const rootDepth = Math.max(0, ...candidates.map(({ depth }) => depth))
  const deepest = candidates.filter(({ depth }) => depth === rootDepth)
  const others = candidates.filter(({ depth }) => depth !== rootDepth && depth > 0)
  // Roots that leave out most of the applications are not the list of what is deployed.
  const mayListMore = deepest.some(({ hasUnknownTargets }) => hasUnknownTargets) || sizeOf(others) > sizeOf(deepest)
  const mayBeRoot = ({ label, depth }: EntryPointFacts): boolean => {
    if (scope.isExample(label)) return candidates.length === 0
    if (depth === rootDepth) return true
    // Flux applies a folder such as `clusters/edge` directly, but a folder of releases in `apps/prod` needs a Kustomization.
    return depth === 0 ? scope.isBootstrap(label) : mayListMore || scope.isAppliedElsewhere(label)
  }
  const evidenceOf = (entry: EntryPointFacts): DeploymentEvidence => {
    const root = { type: 'gitops-root', root: entry.label } as const
    if (scope.isNamed(entry.label) || isApplied(entry)) return root
    const place = commentOf(entry)
    if (place) return { type: 'commented-out', place }
    return mayBeRoot(entry) ? root : { type: 'unlisted' }
  }
  return new Map(entries.map((entry) => [entry, evidenceOf(entry)]))
}
