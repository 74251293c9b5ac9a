/**
 * Registers a local APIService for every served version of a custom resource group.
 *
 * Upstream: pkg/controlplane/controller/crdregistration, kube-aggregator/pkg/controllers/autoregister
 */

import type { KubeObject } from '../../api/object.ts'
import type { CustomResourceDefinition } from '../../api/types.generated.ts'
import { AUTO_MANAGED_LABEL } from '../../api/well-known-names.ts'
import type { Command, View } from '../../client/controller.ts'
import { create, remove } from '../requests.ts'

const RESOURCE = 'apiservices.apiregistration.k8s.io'

type ApiService = KubeObject & { readonly spec?: { readonly group?: string } }

const buildApiService = (name: string, group: string) => ({
  metadata: { name, labels: { [AUTO_MANAGED_LABEL]: 'true' } },
  spec: { group, version: name.slice(0, name.indexOf('.')), groupPriorityMinimum: 1000, versionPriority: 100 },
})

/** Creates the group's missing APIServices and deletes those whose version is no longer served. */
export function syncApiServices(
  view: View,
  group: string,
  definitions: readonly CustomResourceDefinition[],
): readonly Command[] {
  const served = definitions.flatMap(({ spec }) => spec.versions.filter((version) => version.served))
  const desired = new Set(served.map(({ name }) => `${name}.${group}`))
  const existing = view.list<ApiService>(RESOURCE).filter(({ spec }) => spec?.group === group)
  const missing = [...desired].filter((name) => !existing.some(({ metadata }) => metadata.name === name))
  const stale = existing.filter(
    ({ metadata }) => metadata.labels?.[AUTO_MANAGED_LABEL] === 'true' && !desired.has(metadata.name),
  )
  return [
    ...missing.map((name) =>
      create(RESOURCE, undefined, buildApiService(name, group), { ignoredErrors: ['AlreadyExists'] }),
    ),
    ...stale.map((service) => remove(RESOURCE, service)),
  ]
}
