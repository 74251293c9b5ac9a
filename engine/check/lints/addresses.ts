/** Reports the calls that fail: addresses in a workload's configuration that do not resolve, lack their port, or are blocked. */
import type { NetworkPolicy, Pod } from '../../api/types.generated.ts'
import { memoize } from '../../std/cache.ts'
import { groupBy } from '../../std/group-by.ts'
import { type Attempt, attemptsOf, isForAnother, serviceOf } from '../calls/attempts.ts'
import { blockedLookup, describeFailure, unknownHost } from '../calls/describe.ts'
import { dnsDenialOf, outcomeOf } from '../calls/outcome.ts'
import { findIn } from '../calls/surroundings.ts'
import { connectsInSimulation } from '../calls/trace.ts'
import { serviceNameOf, suspicionOf } from '../calls/unknown-host.ts'
import { possibleCreator } from '../cluster/operators.ts'
import { namedEdgesOf } from '../graph/edges.ts'
import { titleOf } from '../manifests/identity.ts'
import { inventoryOf, type Workload } from '../manifests/inventory.ts'
import type { IndexedScene } from './indexed-scene.ts'
import type { Context, Lints, Problem, Result } from './lint.ts'
import { podsOwnedBy, templatePathOf } from './pods.ts'
import { lacksService, mayBeProvided, ownManifests } from './surroundings.ts'

/** Also for a custom resource with a Pod template, which an inventory does not list. */
function workloadOf(scene: IndexedScene, pod: Pod): Workload {
  const { object, applied } = scene.entryOf(pod)
  const { name, namespace = 'default' } = object.metadata
  const specPath = [...(templatePathOf(object) ?? []), 'spec']
  const [labels, spec] = [pod.metadata.labels ?? {}, pod.spec]
  return { manifest: applied.manifest, object, name, namespace, labels, spec, specPath, replicas: 1, maxReplicas: 1 }
}

/** Outside an environment, the other folders of a repository may belong to other clusters. They excuse a failure, and prove none. */
const callsIn = memoize((scene: IndexedScene) => {
  const { neighbours = [], existing = [], unrenderedIn } = scene
  const own = inventoryOf(ownManifests(scene))
  const certain = [own, unrenderedIn ? neighbours : existing].flat()
  const workloads = groupBy(own.workloads, ({ manifest }) => titleOf(manifest))
  const byPod = new Map(
    scene.entries.flatMap(({ pod, applied }) => {
      const workload = pod && (workloads.get(titleOf(applied.manifest))?.at(-1) ?? workloadOf(scene, pod))
      return workload ? [[pod, attemptsOf(workload, certain)] as const] : []
    }),
  )
  const all = [...byPod.values()].flat()
  const routed = own.manifests.flatMap((one) => namedEdgesOf(one, 'backend')).map(({ target }) => target)
  const used = new Set([...routed, ...all.flatMap((one) => serviceOf(one) ?? [])].map(({ name }) => name))
  return {
    own,
    certain,
    possible: [own, ...neighbours, ...(scene.namespacePolicies ? [scene.namespacePolicies] : [])],
    byPod,
    all,
    used,
  }
})

function unresolved(scene: IndexedScene, { call, outcome }: Attempt): readonly Problem[] {
  if (outcome.is !== 'unknown') return []
  const { own, certain: surroundings, used } = callsIn(scene)
  const wanted = serviceNameOf(outcome.host, call.from, surroundings)
  if (!wanted) return []
  const isMalformed = findIn(surroundings, 'Service', wanted.namespace, wanted.name) !== undefined
  if (!isMalformed && mayBeProvided(scene, wanted.namespace, wanted.name)) return []
  const hasRealNamespaces = scene.unrenderedIn !== undefined
  const suspicion = suspicionOf({ call, wanted, surroundings, hasRealNamespaces, isUsed: ({ name }) => used.has(name) })
  const isCertain = hasRealNamespaces && !call.isGuess && lacksService(scene, wanted.namespace, wanted.name)
  const isLikely = suspicion && (suspicion.isStrong || !(hasRealNamespaces || possibleCreator(own, 'services')))
  return isCertain || isLikely
    ? [unknownHost(call, isMalformed ? undefined : wanted, suspicion?.fix, outcome.alias)]
    : []
}

/** The running Pods have the last word, because admission or the cluster's DNS may differ from what the manifests show. */
function succeedsAnyway({ scene, object, pod }: Context, { call, outcome }: Attempt): boolean {
  if (scene.isStatic) return false
  const policies = outcome.is === 'blocked' ? outcome.denials.flatMap((denial) => denial.policies) : []
  const port = call.port ?? serviceOf({ call, outcome })?.object.spec?.ports?.[0]?.port
  const clients = object.kind === 'Pod' ? [pod!] : podsOwnedBy(scene.world, object)
  return port !== undefined && connectsInSimulation(scene.world, clients, { host: call.host, port }, policies)
}

function wrongAddresses(pod: Pod, context: Context): Result {
  const { scene } = context
  const { byPod, certain } = callsIn(scene)
  return (byPod.get(pod) ?? []).flatMap((attempt) => {
    const { call, outcome } = attempt
    if (outcome.is === 'open' || outcome.is === 'outside' || outcome.is === 'blocked') return []
    const problems = outcome.is === 'unknown' ? unresolved(scene, attempt) : [describeFailure(call, outcome, certain)]
    return problems.length > 0 && succeedsAnyway(context, attempt) ? [] : problems
  })
}

/** Input that was not read may hold the policy that allows the connection. */
const knowsPolicies = (scene: IndexedScene, policies: readonly NetworkPolicy[]): boolean =>
  !scene.hasUnreadInput && policies.every(({ metadata }) => !scene.unrenderedIn?.(metadata.namespace ?? '').length)

/** `blocked-dns` reports the application's own policies that have egress rules. */
function blockedLookups(scene: IndexedScene, attempts: readonly Attempt[]): readonly Problem[] {
  const { own, certain, possible } = callsIn(scene)
  const first =
    attempts.find((one) => serviceOf(one) && !one.call.setting.isBulk) ??
    attempts.find(({ outcome }) => outcome.is === 'open')
  const denial = first && dnsDenialOf(first.call.from, possible) && dnsDenialOf(first.call.from, certain)
  const isReported = ({ metadata: { namespace = '', name }, spec }: NetworkPolicy): boolean =>
    Boolean(spec.egress?.length && own.find('NetworkPolicy', namespace, name))
  if (!denial || denial.policies.some(isReported) || !knowsPolicies(scene, denial.policies)) return []
  return [blockedLookup(first.call, denial)]
}

function blockedConnections(pod: Pod, context: Context): Result {
  const { scene } = context
  const { byPod, all, certain, possible } = callsIn(scene)
  const attempts = byPod.get(pod) ?? []
  const blocked = attempts.flatMap((attempt) => {
    const { call, outcome } = attempt
    if (outcome.is !== 'blocked' || !outcome.denials.every(({ policies }) => knowsPolicies(scene, policies))) return []
    const isExcused =
      outcomeOf(call, possible).is !== 'blocked' || isForAnother(attempt, all) || succeedsAnyway(context, attempt)
    return isExcused ? [] : [describeFailure(call, outcome, certain)]
  })
  return [...blocked, ...blockedLookups(scene, attempts)]
}

export const ADDRESSES: Lints = {
  'unknown-service-address': {
    subject: 'Pod',
    description:
      'An address in a variable, an argument or a mounted ConfigMap does not resolve, or its Service lacks the port.',
    why: 'The application cannot connect to this address.',
    fix: 'Correct the address, or add the Service.',
    field: 'spec',
    check: wrongAddresses,
  },
  'blocked-connection': {
    subject: 'Pod',
    description:
      'NetworkPolicies drop the connection to an address that a workload is configured with, or its DNS lookup.',
    why: 'The packets are dropped, so the application times out.',
    fix: 'Add a rule that allows the connection.',
    field: 'spec',
    check: blockedConnections,
  },
}
