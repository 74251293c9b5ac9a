/** Answers the questions that Flux and Argo CD ask about other objects: those of the whole input, and those that a cluster has so far. */

import { getOrCompute } from '../../../std/cache.ts'
import { jsonAtPath } from '../../../std/json-value.ts'
import { kindOf, nameOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { argoSecretsAmong } from '../argocd/clusters.ts'
import { namespacesCreatedBy } from '../argocd/destination.ts'
import { argoInstallersAmong } from '../argocd/settings.ts'
import { featureGateIn } from '../flux/controller-flags.ts'
import { apiVersionsOf } from '../gitops/api-versions.ts'
import { installedVersions } from '../gitops/installed-version.ts'
import { namesRepositoryAmong } from '../gitops/repository.ts'
import type { DeployedObjects, GitOpsObject, KnownObjects } from '../gitops/tool.ts'
import type { DiscoveredSource } from './discovered-source.ts'

interface ObjectCollection {
  readonly add: (manifests: readonly Manifest[]) => void
  readonly questions: KnownObjects
}

/** The store of queries keeps the answers, so `add` never changes a list that has been handed out. */
function newObjectCollection(): ObjectCollection {
  const byKind = new Map<string, Manifest[]>()
  const byName = new Map<string, Manifest[]>()
  const copiesByKind = new Map<string, readonly Manifest[]>()
  // Objects are only ever appended to this list, so a question needs to read only those that are new (see `incremental-scan.ts`).
  const growingList = (kind: string): Manifest[] => getOrCompute(byKind, kind, () => [])
  const add = (manifests: readonly Manifest[]): void => {
    for (const manifest of manifests) {
      const kind = kindOf(manifest)
      growingList(kind).push(manifest)
      getOrCompute(byName, `${kind} ${nameOf(manifest) ?? ''}`, () => []).push(manifest)
      copiesByKind.delete(kind)
    }
  }
  const questions: KnownObjects = {
    ofKind: (kind) => getOrCompute(copiesByKind, kind, () => [...growingList(kind)]),
    named: (kind, name) => [...(byName.get(`${kind} ${name}`) ?? [])],
    configMapsWithKey: (key) =>
      growingList('ConfigMap').filter(({ object }) => jsonAtPath(object, 'data', key) !== undefined),
    versionsOf: (tool) => installedVersions(tool, growingList),
    fluxFeatureGate: (controller, gate) => featureGateIn(growingList, controller, gate),
    argoSecrets: () => argoSecretsAmong(growingList('Secret')),
    argoInstallers: () => argoInstallersAmong(growingList),
    argoCreatesNamespace: (name) => namespacesCreatedBy(growingList('Application')).includes(name),
    namesRepository: (key) => namesRepositoryAmong(growingList, key),
  }
  return { add, questions }
}

export function declaredObjectsOf(sources: readonly Pick<DiscoveredSource, 'manifests'>[]): KnownObjects {
  const { add, questions } = newObjectCollection()
  for (const { manifests } of sources) add(manifests)
  return questions
}

/** Collects what an entry point deploys while it is rendered. */
export interface GrowingCluster {
  readonly add: (manifests: readonly Manifest[]) => void
  readonly markIncomplete: (gitOpsObject: GitOpsObject) => void
  readonly deployed: DeployedObjects
}

export function newGrowingCluster(): GrowingCluster {
  const objects = newObjectCollection()
  let apiVersions: readonly string[] = []
  let incompletelyRendered: readonly GitOpsObject[] = []
  return {
    add: (manifests) => {
      objects.add(manifests)
      const added = manifests.flatMap(apiVersionsOf)
      if (added.length > 0) apiVersions = [...new Set([...apiVersions, ...added])]
    },
    markIncomplete: (gitOpsObject) => {
      incompletelyRendered = [...incompletelyRendered, gitOpsObject]
    },
    deployed: {
      ...objects.questions,
      apiVersions: () => apiVersions,
      incompletelyRendered: () => incompletelyRendered,
    },
  }
}
