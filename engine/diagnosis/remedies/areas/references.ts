/** Proposals for a ConfigMap, a Secret or a key that does not exist. Their values are never invented. */

import { allContainers } from '../../../api/pod-template.ts'
import { allPods, type World } from '../../../cluster/world.ts'
import { unique } from '../../../std/lists.ts'
import { intendedNameOf } from '../../model/near-object.ts'
import { topWorkloadOf } from '../../model/pod-owner.ts'
import { environmentReferences, volumeReferences } from '../../workloads/pods/references.ts'
import { earlierValue } from '../earlier-value.ts'
import { type Proposal, type Proposers, setToEach } from '../proposal.ts'

/** The keys of an object that Pods name, each with the UID of the Pod's workload. */
function keysInUse(world: World, namespace: string | undefined, kind: string, name: string) {
  const pods = allPods(world).filter(({ metadata }) => metadata.namespace === namespace)
  return pods.flatMap((pod) =>
    [...allContainers(pod).flatMap(environmentReferences), ...(pod.spec.volumes ?? []).flatMap(volumeReferences)]
      .filter(({ target }) => target.kind === kind && target.name === name)
      .flatMap(({ keys = [] }) =>
        keys.map(({ value }) => ({ key: value, workload: topWorkloadOf(world, pod).metadata.uid })),
      ),
  )
}

export const REFERENCE_PROPOSERS: Proposers = {
  'referenced-object-missing': (problem) =>
    setToEach(problem, [intendedNameOf(problem.cause.near), earlierValue(problem)]),
  'referenced-key-missing': (problem) => {
    const { kind, name, key, similarKey, existing } = problem.cause
    const namespace = problem.object?.namespace ?? ''
    const used = keysInUse(problem.world, namespace, kind, name)
    const unused = existing.filter((other) => !used.some((use) => use.key === other))
    const isRenamed = (other: string): boolean =>
      other.toLowerCase().includes(key.toLowerCase()) || key.toLowerCase().includes(other.toLowerCase())
    const meant = similarKey ?? unused.find(isRenamed)
    const users = unique(used.filter((use) => use.key === key).map(({ workload }) => workload))
    if (meant === undefined || users.length < 2) return setToEach(problem, [meant, earlierValue(problem)])
    // The other workloads would fail in the same way at their next start.
    const target = { resource: kind === 'Secret' ? 'secrets' : 'configmaps', kind, name, namespace }
    const copy: Proposal = [{ type: 'copy-key', target, from: meant, key }]
    return [copy]
  },
}
