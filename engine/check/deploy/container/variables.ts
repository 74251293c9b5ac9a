/**
 * Works out a container's environment variables from its manifests, in the kubelet's order: `envFrom`, and then `env`.
 *
 * Left out: the variables of the image and of Services, and the downward API other than the namespace.
 */
import type { ContainerWithPath } from '../../../api/pod-template.ts'
import type { EnvVar } from '../../../api/types.generated.ts'
import { sourceOfVariable } from '../../../links/config-sources.ts'
import { expandReferences } from '../../../node/kubelet/envvars/expansion.ts'
import { DECRYPTED_DUMMY_VALUE } from '../../load/files/sops.ts'
import type { FieldPath } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { Workload } from '../../model/objects/workload.ts'
import { type ConfigLookup, objectOfEnvFrom } from './config-objects.ts'
import { type ReceivedText, unknownText } from './received-text.ts'

export type Variables = ReadonlyMap<string, ReceivedText>

export interface ReceivedVariables {
  readonly variables: Variables
  /** An `envFrom` source has keys that the manifests do not show. */
  readonly hasUnknownVariables: boolean
}

/** How much references may add to one text. They can double it with every variable. */
const MAX_EXPANSION = 4000

/** A text of the Pod spec after the kubelet has expanded its `$(NAME)` references. */
export function expandedText(written: string, variables: Variables, manifest: Manifest, path: FieldPath): ReceivedText {
  const unresolved = new Set<string>()
  const expanded = (form: 'text' | 'textWithoutSecrets'): string => {
    let remainingLength = MAX_EXPANSION
    return expandReferences(written, (name) => {
      const value = variables.get(name)?.[form]
      if (value === undefined) unresolved.add(name)
      if (value === undefined || value.length > remainingLength) return undefined
      remainingLength -= value.length
      return value
    })
  }
  const text = expanded('text')
  const textWithoutSecrets = expanded('textWithoutSecrets')
  return { text, textWithoutSecrets, manifest, path, written, unresolved: [...unresolved] }
}

function referencedValue(variable: EnvVar, lookUp: ConfigLookup): ReceivedText | undefined {
  const source = sourceOfVariable(variable)
  return source && lookUp(source.kind, source.name).values.get(source.keys[0] ?? '')
}

/** Undefined unless the Pod spec alone gives the value. */
function valueInPodSpec({ value, valueFrom }: EnvVar, namespace: string): string | undefined {
  if (!valueFrom) return value === DECRYPTED_DUMMY_VALUE ? undefined : (value ?? '')
  return valueFrom.fieldRef?.fieldPath === 'metadata.namespace' ? namespace : undefined
}

export function receivedVariablesOf(
  { manifest, namespace }: Workload,
  { container, path }: ContainerWithPath,
  lookUp: ConfigLookup,
): ReceivedVariables {
  const variables = new Map<string, ReceivedText>()
  const sources = (container.envFrom ?? []).map((item) => ({
    ...objectOfEnvFrom(item, lookUp),
    prefix: item.prefix ?? '',
  }))
  const lastUnknown = sources.findLastIndex(({ isComplete }) => !isComplete)
  for (const [index, { keys, values, prefix }] of sources.entries())
    for (const key of keys) {
      const value = values.get(key) ?? unknownText(manifest, [...path, 'envFrom', index])
      variables.set(prefix + key, {
        ...value,
        isLoadedInBulk: true,
        ...(index < lastUnknown && { mayBeReplaced: true }),
      })
    }
  for (const [index, variable] of (container.env ?? []).entries()) {
    const field = [...path, 'env', index, 'value']
    const written = valueInPodSpec(variable, namespace)
    const value =
      written === undefined
        ? (referencedValue(variable, lookUp) ?? unknownText(manifest, field))
        : expandedText(written, variables, manifest, field)
    variables.set(variable.name ?? '', value)
  }
  return { variables, hasUnknownVariables: lastUnknown >= 0 }
}
