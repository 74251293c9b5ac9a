/**
 * Pairs each application with its old revision for `--base`, so that a moved folder is not mistaken for a deletion.
 *
 * Suppose that a change moves `apps/web` to `services/web`. The paths differ, but both declare the Deployment `web`, so they become a pair,
 * and the change is checked as an upgrade.
 *
 * Two applications can be a pair only if they have the same environment and the same GitOps object. An environment is the real cluster that
 * they go to, such as staging. A GitOps object is the Flux or Argo CD object that deploys them (`deployedBy`). Either may be absent in
 * both.
 */
import { groupBy } from '../../../std/group-by.ts'
import { objectLinkKey } from '../../load/files/links.ts'
import type { Application } from '../../model/applications/application.ts'
import type { Guess } from '../../model/applications/guess.ts'
import { titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'

/** An added application has no `before`, and a removed one no `after`. */
export interface ApplicationPair {
  readonly before: Application | undefined
  readonly after: Application | undefined
  /** The name of its environment. If the change renames that environment, this is the new name. */
  readonly environment: string | undefined
  /** For an application that seems to be added: the old revision may have it too, in a part that could not be built. */
  readonly mayBeInBase?: true
  /** For a removed application, the guess that its GitOps object is deleted from the cluster. */
  readonly removalGuess?: Guess | undefined
}

/** Higher is better. Zero means that the two cannot be paired. */
type Score<Item> = (before: Item, after: Item) => number

/** Pairs the items with the highest score first, and uses each item at most once. The result maps items of `after` to those of `before`. */
export function bestMatches<Item>(
  before: readonly Item[],
  after: readonly Item[],
  score: Score<Item>,
): Map<Item, Item> {
  const candidates = before.flatMap((old) =>
    after.map((next) => ({ old, next, points: score(old, next) })).filter(({ points }) => points > 0),
  )
  const matches = new Map<Item, Item>()
  const taken = new Set<Item>()
  for (const { old, next } of candidates.sort((one, other) => other.points - one.points))
    if (!matches.has(next) && !taken.has(old)) {
      matches.set(next, old)
      taken.add(old)
    }
  return matches
}

/** Identifies an object in both revisions, as in `Deployment default/web`. */
export const objectKey = (manifest: Manifest): string => objectLinkKey(manifest.object) ?? titleOf(manifest)

/** Leaves out the objects that another application declares, and that were copied in because this one needs them. */
export const ownManifests = ({ manifests, copiedFromOthers = [] }: Application): readonly Manifest[] =>
  manifests.filter((one) => !copiedFromOthers.includes(one))

const sharedCount = (one: ReadonlySet<string>, other: ReadonlySet<string>): number =>
  [...one].filter((key) => other.has(key)).length

const gitOpsObjectKeyOf = ({ deployedBy }: Application): string => (deployedBy ? objectKey(deployedBy) : '')

interface EnvironmentContents {
  /** Empty for the applications without an environment. */
  readonly name: string
  readonly gitOpsObjects: ReadonlySet<string>
}

function environmentContents(applications: readonly Application[]): readonly EnvironmentContents[] {
  const deployed = applications.filter(({ deployedBy }) => deployedBy)
  const groups = groupBy(deployed, ({ environment }) => environment ?? '')
  return [...groups].map(([name, members]) => ({ name, gitOpsObjects: new Set(members.map(gitOpsObjectKeyOf)) }))
}

/** Detects renamed environments: maps each name that only the old revision has to the new name that shares the most GitOps objects. */
function renamedEnvironments(
  before: readonly Application[],
  after: readonly Application[],
): ReadonlyMap<string | undefined, string | undefined> {
  const old = environmentContents(before)
  const next = environmentContents(after)
  const onlyIn = (side: readonly EnvironmentContents[], other: readonly EnvironmentContents[]) =>
    side.filter((one) => !other.some(({ name }) => name === one.name))
  const matches = bestMatches(onlyIn(old, next), onlyIn(next, old), (one, other) =>
    sharedCount(one.gitOpsObjects, other.gitOpsObjects),
  )
  return new Map([...matches].map(([to, from]) => [from.name || undefined, to.name || undefined]))
}

/**
 * Pairs the applications of one environment that one GitOps object deploys, or that none does: first by path or name,
 * and the rest by the objects that they share.
 */
function matchesAmong(before: readonly Application[], after: readonly Application[]): Map<Application, Application> {
  const keys = new Map([...before, ...after].map((one) => [one, new Set(ownManifests(one).map(objectKey))]))
  // The share of objects that both have, from 0 to 1.
  const overlap: Score<Application> = (old, next) => {
    const oldKeys = keys.get(old)!
    const newKeys = keys.get(next)!
    return sharedCount(oldKeys, newKeys) / Math.max(oldKeys.size, newKeys.size, 1)
  }
  // The same path or name is enough for a pair. Releases of one chart share a path and are named by their position in kubefold.yaml, so
  // among such candidates the shared objects decide, and the name only breaks a tie.
  const byPath: Score<Application> = (old, next) => {
    if (old.path !== next.path && old.name !== next.name) return 0
    const tieBreaker = old.name === next.name ? 0.01 : 0
    return 1 + overlap(old, next) + tieBreaker
  }
  const matches = bestMatches(before, after, byPath)
  const taken = new Set(matches.values())
  const moved = bestMatches(
    before.filter((one) => !taken.has(one)),
    after.filter((one) => !matches.has(one)),
    overlap,
  )
  return new Map([...matches, ...moved])
}

/**
 * Returns the added and the kept applications in their order, and then the removed ones. A renamed Flux or Argo CD object is a removal and
 * an addition, as it is for its controller.
 */
export function pairApplications(
  before: readonly Application[],
  after: readonly Application[],
): readonly ApplicationPair[] {
  const renamed = renamedEnvironments(before, after)
  // The environment of an old application under its new name. A change may also give a name to what had no environment. That applies only
  // to the applications that a GitOps object deploys, because the rename was detected from those objects.
  const environmentOf = ({ environment, deployedBy }: Application): string | undefined =>
    renamed.has(environment) && (environment !== undefined || deployedBy) ? renamed.get(environment) : environment
  const old = groupBy(before, (one) => JSON.stringify([environmentOf(one), gitOpsObjectKeyOf(one)]))
  const next = groupBy(after, (one) => JSON.stringify([one.environment, gitOpsObjectKeyOf(one)]))
  const matches = new Map([...next].flatMap(([key, members]) => [...matchesAmong(old.get(key) ?? [], members)]))
  const kept = new Set(matches.values())
  return [
    ...after.map((one) => ({ before: matches.get(one), after: one, environment: one.environment })),
    ...before
      .filter((one) => !kept.has(one))
      .map((one) => ({ before: one, after: undefined, environment: environmentOf(one) })),
  ]
}
