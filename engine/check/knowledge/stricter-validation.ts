/**
 * Lists what the API server has begun to reject in fields that all versions have. `kubefold check` uses it to let such a
 * manifest pass with an earlier `--kubernetes-version`, and to name that flag otherwise. A field whose feature gate was switched on needs no
 * row, because the version table has it.
 *
 * Upstream: the validation in pkg/apis.
 * Left out: most of what became stricter before v1.37, and kinds that only components write, such as Bindings and ResourceSlices. An image volume
 * without a reference stays an error in every version. Until v1.36, a Pod template may have one, but its Pods are rejected.
 */

import { podTemplatePathOf } from '../../api/pod-template.ts'
import { type JsonObject, type JsonValue, jsonListAt, jsonTextAt } from '../../std/json-value.ts'
import type { FieldPath } from '../model/objects/identity.ts'
import type { KnowledgeRow } from './row.ts'

export interface StricterValidation extends KnowledgeRow {
  /** The first minor version that rejects it. */
  readonly since: number
  /** The fields of an object that break the rule. */
  readonly find: (object: JsonObject) => readonly FieldPath[]
  /** Completes "Kubernetes v1.36 accepts …". */
  readonly description: string
  /** What the simulation uses in place of such a field. */
  readonly simulatedAs: (value: JsonValue) => JsonValue
}

const KUBERNETES = 'https://github.com/kubernetes/kubernetes/blob/v1.37.3'

const hasStaticName = (object: JsonObject): boolean =>
  jsonTextAt(object, 'apiVersion').startsWith('admissionregistration.k8s.io/') &&
  jsonTextAt(object, 'metadata', 'name').endsWith('.static.k8s.io')

/** The resize policies that would restart an init container that is not a sidecar. */
function restartsOfInitContainers(object: JsonObject): readonly FieldPath[] {
  const template = podTemplatePathOf(jsonTextAt(object, 'kind'))
  if (!template) return []
  const list = [...template, 'spec', 'initContainers']
  return jsonListAt(object, ...list).flatMap((container, containerIndex) => {
    if (jsonTextAt(container, 'restartPolicy') === 'Always') return []
    return jsonListAt(container, 'resizePolicy').flatMap((policy, policyIndex) =>
      jsonTextAt(policy, 'restartPolicy') === 'RestartContainer'
        ? [[...list, containerIndex, 'resizePolicy', policyIndex, 'restartPolicy']]
        : [],
    )
  })
}

export const STRICTER_VALIDATIONS: readonly StricterValidation[] = [
  {
    since: 36,
    find: restartsOfInitContainers,
    description: 'the resize policy RestartContainer in an init container that is not a sidecar',
    simulatedAs: () => 'NotRequired',
    source: `${KUBERNETES}/pkg/apis/core/validation/validation.go`,
  },
  {
    since: 37,
    find: (object) => (hasStaticName(object) ? [['metadata', 'name']] : []),
    description: 'a name that ends in ".static.k8s.io"',
    simulatedAs: (name) => String(name).replace(/\.io$/, '-io'),
    source: `${KUBERNETES}/pkg/apis/admissionregistration/validation/validation.go`,
  },
]
