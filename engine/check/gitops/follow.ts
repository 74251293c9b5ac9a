/**
 * Follows deployers: renders what each one deploys, then does the same for the deployers among the results, until none is left. A
 * deployer is a Flux or Argo CD object that deploys other objects, such as a HelmRelease. An entry point is a root of the repository,
 * such as `clusters/prod`, whose deployers no other deployer deploys.
 */
import { isLimitError, type Limit, limitMessage } from '../../std/budget.ts'
import { kindOf, titleOf } from '../manifests/identity.ts'
import type { Manifest } from '../manifests/manifest.ts'
import type { Loaded } from '../sources/application.ts'
import { containingCrashes, failed, notChecked } from '../sources/application.ts'
import { withLocalPlaces } from '../sources/remote-parts.ts'
import { withAdjustment } from '../values/render/adjust.ts'
import { apiVersionsOf } from './api-versions.ts'
import { type Deployer, IN_CLUSTER, type Scope, type Target } from './tool.ts'
import { toolOf } from './tools.ts'

export const DEPLOYERS: Limit = { what: 'Flux and Argo CD objects followed from one entry point', max: 5000 }

export interface Followed {
  readonly deployer: Deployer
  /** The destination of the deployer itself. */
  readonly cluster: string | undefined
  readonly targets: readonly Target[]
}

type BaseScope = Pick<Scope, 'context' | 'root' | 'discovered'>

/** What an entry point has deployed so far. */
function deployedObjects(): Pick<Scope, 'deployed'> & {
  readonly add: (manifests: readonly Manifest[]) => void
  readonly apis: ReadonlySet<string>
} {
  const [byKind, apis] = [new Map<string, Manifest[]>(), new Set<string>()]
  const add = (manifests: readonly Manifest[]): void => {
    for (const manifest of manifests) {
      if (!byKind.has(kindOf(manifest))) byKind.set(kindOf(manifest), [])
      byKind.get(kindOf(manifest))!.push(manifest)
      for (const api of apiVersionsOf(manifest)) apis.add(api)
    }
  }
  return { add, apis, deployed: (kind) => byKind.get(kind) ?? [] }
}

const uncheckedTarget = (deployer: Deployer, loaded: ReturnType<typeof failed>): Target => ({
  ...loaded,
  name: titleOf(deployer),
  type: 'manifests',
  path: deployer.place.file,
  skipped: [],
})

function followWithinLimits(deployer: Deployer, scope: Scope): readonly Target[] {
  try {
    return toolOf(deployer)!.follow(deployer, scope)
  } catch (thrown) {
    if (!isLimitError(thrown)) throw thrown
    const message = `${titleOf(deployer)} was not checked, because ${thrown.message}`
    const finding = notChecked('too-large', deployer.place, message, 'Split it into smaller ones.')
    const gap = { reason: 'a Flux or Argo CD object exceeds a limit', remedy: 'split it' }
    return [uncheckedTarget(deployer, failed([{ ...finding, gap }]))]
  }
}

function targetsOf(deployer: Deployer, scope: Scope): readonly Target[] {
  let targets: readonly Target[] | undefined
  const crash = containingCrashes(deployer.place.file, () => {
    targets = followWithinLimits(deployer, scope)
    return failed([])
  })
  const located = (loaded: Loaded): Loaded => withLocalPlaces(loaded, () => deployer.place)
  const inRepository = (target: Target): Target => ({
    ...target,
    ...located(target),
    release: target.release && withAdjustment(target.release, located),
  })
  return targets?.map(inRepository) ?? [uncheckedTarget(deployer, crash)]
}

function tooManyDeployersTarget(deployer: Deployer): Target {
  const message = `${titleOf(deployer)} was not followed, because ${limitMessage(DEPLOYERS)}`
  const fix = 'Look for a deployer that generates further ones without end, or check a part of the repository.'
  return uncheckedTarget(deployer, failed([notChecked('too-large', deployer.place, message, fix)]))
}

/** `in-cluster` means the cluster of the deployer, if that is known by another name. */
export const destinationOf = ({ destination }: Target, cluster: string | undefined): string | undefined =>
  destination === undefined || destination === IN_CLUSTER ? (cluster ?? destination) : destination

const isIncomplete = ({ manifests, findings }: Target): boolean =>
  findings.some(({ gap }) => gap !== undefined || manifests.length === 0)

function withReviewFindings(followed: Followed, scope: Scope): Followed {
  const [first, ...others] = followed.targets
  const findings = toolOf(followed.deployer)!.review?.(followed.deployer, scope) ?? []
  return first
    ? { ...followed, targets: [{ ...first, findings: [...first.findings, ...findings] }, ...others] }
    : followed
}

export function followEntryPoint(manifests: readonly Manifest[], baseScope: BaseScope): readonly Followed[] {
  const { add, apis, deployed } = deployedObjects()
  const unread: Deployer[] = []
  const scopeNow = (): Scope => ({ ...baseScope, deployed, unread, apiVersions: [...apis] })
  const [pending, clusters, enqueuedKeys] = [
    [] as Deployer[],
    new Map<Deployer, string | undefined>(),
    new Set<string>(),
  ]
  const roots = new Set(manifests)
  const enqueue = (objects: readonly Manifest[], cluster: string | undefined): void => {
    add(objects)
    // A deployer may deploy itself, as Flux's own Kustomization does.
    const keyOf = (one: Deployer): string => `${cluster === IN_CLUSTER ? '' : (cluster ?? '')} ${titleOf(one)}`
    for (const one of objects.filter(toolOf)) {
      // If a deployer of the entry point is also deployed by another one, the deployed version replaces it, because that may be
      // patched.
      const written = pending.findIndex((other) => roots.has(other) && titleOf(other) === titleOf(one))
      if (written >= 0 && !roots.has(one) && cluster === undefined) pending[written] = one
      if (enqueuedKeys.has(keyOf(one))) continue
      enqueuedKeys.add(keyOf(one))
      clusters.set(one, cluster)
      pending.push(one)
    }
  }
  add(baseScope.context.existing)
  enqueue(manifests, undefined)
  const followed: Followed[] = []
  while (pending.length > 0) {
    const scope = scopeNow()
    const next = pending.findIndex((one) => !toolOf(one)!.isWaiting(one, scope, pending))
    const deployer = pending.splice(Math.max(next, 0), 1)[0]!
    const cluster = clusters.get(deployer)
    if (followed.length >= DEPLOYERS.max)
      return [...followed, { deployer, cluster, targets: [tooManyDeployersTarget(deployer)] }]
    const targets = targetsOf(deployer, scope)
    followed.push({ deployer, cluster, targets })
    if (targets.some(isIncomplete)) unread.push(deployer)
    for (const target of targets) enqueue(target.manifests, destinationOf(target, cluster))
  }
  const isOutdated = ({ missedApiVersions = [] }: Target): boolean => missedApiVersions.some((api) => apis.has(api))
  const scope = scopeNow()
  return followed
    .map((one) => (one.targets.some(isOutdated) ? { ...one, targets: targetsOf(one.deployer, scope) } : one))
    .map((one) => withReviewFindings(one, scope))
}
