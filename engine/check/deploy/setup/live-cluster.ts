/** Makes the facts of a real cluster (`LiveCluster`) take effect in the simulated one. The results are added to the `ClusterSetup`. */
import type { ResourceQuota, Service } from '../../../api/types.generated.ts'
import { USED_ELSEWHERE } from '../../../controllers/resourcequota/controller.ts'
import { MEBIBYTE } from '../../../node/kubelet/eviction/state.ts'
import { type JsonObject, jsonAtPath, withJsonAtPath } from '../../../std/json-value.ts'
import { getOwn } from '../../../std/own.ts'
import { invalidManifestRule } from '../../findings/manifests/invalid-manifest.ts'
import { unknownKindRule } from '../../findings/manifests/unknown-kind.ts'
import { createFinding } from '../../findings/rule.ts'
import { typeKeyOf } from '../../load/crds/crd-index.ts'
import { crdsDefining } from '../../load/snapshot/admission.ts'
import { requestedAddressesOf } from '../../load/snapshot/held-addresses.ts'
import { usageWithout } from '../../load/snapshot/quotas.ts'
import type { ClusterSetup } from '../../model/applications/cluster-setup.ts'
import type { FreeNode, LiveCluster } from '../../model/applications/live-cluster.ts'
import type { Finding } from '../../model/findings/finding.ts'
import {
  builtInKindOf,
  groupOf,
  isBuiltIn,
  kindOf,
  locationIn,
  namespaceOf,
  objectIdOf,
  pathText,
  titleOf,
} from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { referencesOf } from '../../model/objects/references.ts'
import type { InferredPool } from './infer-nodes.ts'
import { overrideStoredObject } from './planning.ts'

/** The simulated kubelet holds this much of a node's memory and disk back, for its eviction thresholds. */
const RESERVED_MEMORY = 100 * MEBIBYTE
const ALLOCATABLE_SHARE_OF_DISK = 0.9

/** The simulated cluster runs its own CoreDNS, which must take no place from the application. */
const DNS_PODS = 2

/** Only the scheduler sees the size. What the Pods of others really use is not known, so the node never runs out of memory. */
export function poolOfFreeNode({ name, labels, taints, free, heldPorts }: FreeNode, index: number): InferredPool {
  const { cpu = 0, memory = 0, pods = 0, 'ephemeral-storage': disk, ...others } = free
  return {
    count: 1,
    names: [name],
    milliCpu: cpu,
    memoryBytes: memory + RESERVED_MEMORY,
    ...(disk !== undefined && { ephemeralBytes: Math.ceil(disk / ALLOCATABLE_SHARE_OF_DISK) }),
    // One Pod stands for all that hold host ports.
    pods: pods + (index === 0 ? DNS_PODS : 0) + (heldPorts.length > 0 ? 1 : 0),
    zones: [],
    labels,
    taints,
    resources: Object.fromEntries(Object.entries(others).map(([resource, amount]) => [resource, String(amount)])),
  }
}

function planQuotaUsage(setup: ClusterSetup, { quotaUsage }: LiveCluster): void {
  for (const quota of setup.knownObjects.all<ResourceQuota>('ResourceQuota')) {
    const used = getOwn(quotaUsage, titleOf(quota.manifest))
    if (!used) continue
    // A placeholder stands for an object that the real usage may include.
    const text = JSON.stringify(usageWithout(quota, used, setup.placeholders))
    const path = ['metadata', 'annotations', USED_ELSEWHERE]
    overrideStoredObject(setup, quota.manifest, (object) => withJsonAtPath(object, path, text) as JsonObject)
  }
}

function planReplicas(setup: ClusterSetup, { replicas }: LiveCluster): void {
  for (const { manifest } of setup.input.workloads) {
    const count = getOwn(replicas, titleOf(manifest))
    if (count !== undefined)
      overrideStoredObject(
        setup,
        manifest,
        (object) => withJsonAtPath(object, ['spec', 'replicas'], count) as JsonObject,
      )
  }
}

function reject({ substitutes }: ClusterSetup, manifest: Manifest, rejections: readonly Finding[]): void {
  substitutes.set(manifest, { object: manifest.object, rejections })
}

function rejectUnservedTypes(setup: ClusterSetup, { unservedTypes, listing }: LiveCluster): void {
  for (const manifest of setup.input.manifests.filter((one) => unservedTypes.includes(typeKeyOf(one)))) {
    const finding = createFinding(unknownKindRule, locationIn(manifest, ['kind']), {
      type: 'not-in-cluster',
      kind: kindOf(manifest),
      group: groupOf(manifest),
      cluster: listing.source,
    })
    reject(setup, manifest, [finding])
  }
}

/** The real cluster's addresses may lie outside the simulated ranges, so the simulated API server cannot allocate them to their holders. */
function rejectHeldAddresses(setup: ClusterSetup, { heldAddresses }: LiveCluster): void {
  for (const { manifest, object } of setup.input.all<Service>('Service')) {
    const findings = requestedAddressesOf(object).flatMap(({ address, path }) => {
      const held = heldAddresses.find((one) => one.address === address && one.holder !== titleOf(manifest))
      if (!held) return []
      const cause = { type: 'address-in-use', field: pathText(path), held } as const
      return [createFinding(invalidManifestRule, locationIn(manifest, path), cause)]
    })
    if (findings.length > 0) reject(setup, manifest, findings)
  }
}

/** The simulated namespace controller would finish the deletion at once, and the namespace would then be created again. */
function rejectInTerminatingNamespaces(
  setup: ClusterSetup,
  { terminatingNamespaces, admissionObjects }: LiveCluster,
): void {
  const { manifests } = setup.input
  const isNamespaced = (manifest: Manifest): boolean =>
    builtInKindOf(manifest)?.namespaced ??
    crdsDefining([...manifests, ...admissionObjects], [manifest]).some(
      ({ object }) => jsonAtPath(object, 'spec', 'scope') === 'Namespaced',
    )
  const path = ['metadata', 'namespace']
  for (const manifest of manifests) {
    const namespace = namespaceOf(manifest)
    if (!terminatingNamespaces.includes(namespace) || !isNamespaced(manifest)) continue
    const cause = { type: 'terminating-namespace', field: pathText(path), namespace } as const
    reject(setup, manifest, [createFinding(invalidManifestRule, locationIn(manifest, path), cause)])
  }
}

/** The values of live Secrets are made up, so a program that fails on one proves nothing. */
function markReadersOfSecrets(setup: ClusterSetup, { existing }: LiveCluster): void {
  const secrets = new Set(existing.filter((one) => isBuiltIn(one, 'Secret')))
  for (const { kind, namespace, name, from, podsStartWithoutIt } of referencesOf(setup.input)) {
    const target = setup.knownObjects.find(kind, namespace, name)
    if (target && secrets.has(target.manifest) && !podsStartWithoutIt) setup.usingPlaceholders.add(from)
  }
}

/** It must run after the stages that add placeholders. */
export function planLiveCluster(setup: ClusterSetup, cluster: LiveCluster): void {
  planQuotaUsage(setup, cluster)
  planReplicas(setup, cluster)
  rejectUnservedTypes(setup, cluster)
  rejectHeldAddresses(setup, cluster)
  rejectInTerminatingNamespaces(setup, cluster)
  markReadersOfSecrets(setup, cluster)
  const planned = new Set([...setup.knownObjects.manifests, ...setup.placeholders].map(objectIdOf))
  setup.placeholders.push(...cluster.admissionObjects.filter((one) => !planned.has(objectIdOf(one))))
}
