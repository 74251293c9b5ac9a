/**
 * Collects what `kubefold init` needs to write a `kubefold.yaml` for a repository: its applications, images, node
 * sizes, missing objects and variables.
 */

import { containersOf } from '../../api/pod-template.ts'
import { withoutTagAndDigest } from '../../images/registry/image-reference.ts'
import { groupBy } from '../../std/group-by.ts'
import { uniqueSorted } from '../../std/lists.ts'
import { DEFAULT_POOL, inferNodePools } from '../deploy/setup/infer-nodes.ts'
import { objectNotInInput } from '../findings/cluster/missing-object.ts'
import { classifyImage } from '../load/prepare/image-class.ts'
import type { Application } from '../model/application.ts'
import type { Assumption, AssumptionTopic } from '../model/assumption.ts'
import { DEFAULT_CONFIG, type NodePool } from '../model/config.ts'
import { titleOf } from '../model/identity.ts'
import { indexManifests } from '../model/inventory.ts'
import type { Manifest } from '../model/manifest.ts'
import type { ApplicationResult } from '../model/report.ts'
import type { Workload } from '../model/workload.ts'
import { checkApplications } from '../plain-check/applications.ts'

export interface Survey {
  readonly applications: readonly Pick<Application, 'type' | 'path' | 'deployedBy' | 'evidence'>[]
  /** The names of the images that run as stand-ins, without tags. */
  readonly images: readonly string[]
  readonly nodes: readonly NodePool[]
  /** The titles of the objects that the input uses and does not define. */
  readonly missing: readonly string[]
  /** The kinds of the custom resources whose CRDs it does not define. */
  readonly customKinds: readonly string[]
  /** The names of `${NAME}` placeholders. */
  readonly variables: readonly string[]
}

/** The inference reads manifests as typed objects, so it gets only those that passed validation. */
function validManifests({ manifests }: Application, { objects }: ApplicationResult): readonly Manifest[] {
  const valid = new Set(objects.map(({ object }) => object))
  return manifests.filter((manifest) => valid.has(titleOf(manifest)))
}

/** The names of the images that have no model, without tags. */
const standInImages = (workloads: readonly Workload[]): readonly string[] =>
  workloads.flatMap(containersOf).flatMap(({ container }) => {
    const image = String(container.image ?? '')
    const { type } = classifyImage(image, { unknownImages: 'stand-in', rules: [] }, container)
    return type === 'stand-in' ? [withoutTagAndDigest(image)] : []
  })

function largestOf(pools: readonly NodePool[]): NodePool {
  const most = (amountOf: (pool: NodePool) => number): number => Math.max(...pools.map(amountOf))
  const ephemeralBytes = most((pool) => pool.ephemeralBytes ?? 0)
  return {
    ...pools[0]!,
    count: most(({ count }) => count),
    milliCpu: most(({ milliCpu }) => milliCpu),
    memoryBytes: most(({ memoryBytes }) => memoryBytes),
    ...(ephemeralBytes > 0 && { ephemeralBytes }),
  }
}

/** Pools on which each of the applications fits when deployed alone. */
function sharedPools(applications: readonly (readonly Manifest[])[]): readonly NodePool[] {
  const inventories = applications.map((manifests) => indexManifests(manifests))
  const pools = inventories
    .filter(({ workloads }) => workloads.length > 0)
    .flatMap((inventory) => inferNodePools(inventory))
  const alike = groupBy(pools, ({ zones, labels, resources }) => JSON.stringify([zones, labels, resources]))
  return pools.length > 0 ? [...alike.values()].map(largestOf) : [DEFAULT_POOL]
}

const subjectsOf = (assumptions: readonly Assumption[], topic: AssumptionTopic): readonly string[] =>
  assumptions.flatMap((assumption) => (assumption.topic === topic ? assumption.subject : []))

export function surveyApplications(applications: readonly Application[]): Survey {
  const environment = { config: DEFAULT_CONFIG, existing: [] }
  const results = checkApplications(applications, { environment, seed: 1, isStatic: true, lints: [{ all: false }] })
  const valid = applications.map((application, index) => validManifests(application, results[index]!))
  const defined = new Set(valid.flat().map(titleOf))
  const assumptions = results.flatMap((result) => result.assumptions)
  const placeholders = subjectsOf(assumptions, 'input')
  const reported = results.flatMap(({ findings }) => findings.flatMap((finding) => objectNotInInput(finding) ?? []))
  return {
    applications,
    images: uniqueSorted(valid.flatMap((manifests) => standInImages(indexManifests(manifests).workloads))),
    nodes: sharedPools(valid),
    missing: uniqueSorted([...subjectsOf(assumptions, 'objects'), ...reported].filter((title) => !defined.has(title))),
    customKinds: uniqueSorted(subjectsOf(assumptions, 'custom-resources')),
    variables: uniqueSorted(placeholders.flatMap((subject) => /\$\{(\w+)/.exec(subject)?.[1] ?? [])),
  }
}
