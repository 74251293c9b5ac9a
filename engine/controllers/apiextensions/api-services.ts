/**
 * Registers a local APIService for every served version of a custom resource group.
 *
 * Upstream: pkg/controlplane/controller/crdregistration, kube-aggregator/pkg/controllers/autoregister
 */
import type { KubeObject } from '../../api/object.ts'
import type { CustomResourceDefinition } from '../../api/types.generated.ts'
import type { Command, View } from '../../client/controller.ts'
import { create, remove } from '../ask.ts'

const RESOURCE = 'apiservices.apiregistration.k8s.io'

const KEPT = 'kube-aggregator.kubernetes.io/automanaged'

type ApiService = KubeObject & { readonly spec?: { readonly group?: string } }

const bodyOf = (name: string, group: string) => ({
  metadata: { name, labels: { [KEPT]: 'true' } },
  spec: { group, version: name.slice(0, name.indexOf('.')), groupPriorityMinimum: 1000, versionPriority: 100 },
})

/** Creates the group's missing APIServices and deletes those whose version is no longer served. */
export function keepApiServices(
  view: View,
  group: string,
  definitions: readonly CustomResourceDefinition[],
): readonly Command[] {
  const served = definitions.flatMap(({ spec }) => spec.versions.filter((version) => version.served))
  const wanted = new Set(served.map(({ name }) => `${name}.${group}`))
  const there = view.list<ApiService>(RESOURCE).filter(({ spec }) => spec?.group === group)
  const missing = [...wanted].filter((name) => !there.some(({ metadata }) => metadata.name === name))
  const left = there.filter(({ metadata }) => metadata.labels?.[KEPT] === 'true' && !wanted.has(metadata.name))
  return [
    ...missing.map((name) => create(RESOURCE, undefined, bodyOf(name, group), { tolerate: ['AlreadyExists'] })),
    ...left.map((service) => remove(RESOURCE, service)),
  ]
}
