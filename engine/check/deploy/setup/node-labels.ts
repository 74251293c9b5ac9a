/** Finds node labels that satisfy a set of node selector requirements. */
import type { NodeSelectorRequirement } from '../../../api/types.generated.ts'
import { ARCH_LABEL } from '../../../api/well-known-names.ts'
import { matchesRequirement } from '../../../node/kubelet/lifecycle/admission-predicates.ts'
import { groupBy } from '../../../std/group-by.ts'

/** The values that each constrained label may have. Undefined stands for a label that is absent. */
export type LabelChoices = ReadonlyMap<string, readonly (string | undefined)[]>

/** The value for a requirement that names none, such as Exists. */
export const ANY_VALUE = 'true'

/** Every node has these labels. The first value is the default. */
const LABELS_OF_EVERY_NODE: ReadonlyMap<string, readonly string[]> = new Map(
  ['kubernetes.io', 'beta.kubernetes.io'].flatMap((prefix) => [
    [`${prefix}/arch`, ['amd64', 'arm64']],
    [`${prefix}/os`, ['linux', 'windows']],
  ]),
)

export const isDefaultLabel = (key: string, value: string | undefined): boolean =>
  LABELS_OF_EVERY_NODE.get(key)?.[0] === value

function satisfyingValues({ operator, values = [] }: NodeSelectorRequirement): readonly string[] {
  if (operator === 'Gt' || operator === 'Lt') return [String(Number(values[0]) + (operator === 'Gt' ? 1 : -1))]
  return operator === 'In' ? values : []
}

/** The kubelet writes the operating system and the architecture in lower case, so no node has `Linux`. */
const isMiscapitalised = (key: string, value: string): boolean =>
  LABELS_OF_EVERY_NODE.get(key)?.some((known) => known !== value && known === value.toLowerCase()) === true

function choicesFor(key: string, requirements: readonly NodeSelectorRequirement[]): readonly (string | undefined)[] {
  const named = requirements.flatMap(satisfyingValues).filter((value) => !isMiscapitalised(key, value))
  const candidates = [...(LABELS_OF_EVERY_NODE.get(key) ?? [undefined]), ...(named.length > 0 ? named : [ANY_VALUE])]
  return [...new Set(candidates)].filter((value) => requirements.every((one) => matchesRequirement(value, one)))
}

/** Undefined if the requirements contradict each other. */
export function labelChoices(requirements: readonly NodeSelectorRequirement[]): LabelChoices | undefined {
  const choices = [...groupBy(requirements, ({ key }) => key)].map(([key, all]) => [key, choicesFor(key, all)] as const)
  return choices.every(([, values]) => values.length > 0) ? new Map(choices) : undefined
}

/** The labels, as `KEY=VALUE`, that satisfy the requirements and that an ordinary node lacks. Any architecture is ordinary. */
export const requiredLabels = (requirements: readonly NodeSelectorRequirement[]): readonly string[] =>
  [...(labelChoices(requirements) ?? [])]
    .filter(([key, [first]]) => first !== undefined && !isDefaultLabel(key, first) && !key.endsWith(ARCH_LABEL))
    .flatMap(([key, values]) => values.map((value) => `${key}=${value}`))

/** Whether the listed labels, or those of an ordinary node, satisfy the requirement. */
export const isSatisfiedBy = (listed: readonly string[], requirement: NodeSelectorRequirement): boolean =>
  requiredLabels([requirement]).length === 0 ||
  listed
    .map((label) => label.split('='))
    .some(([key, value]) => key === requirement.key && matchesRequirement(value, requirement))

/** What nodes with only the listed labels can offer of the requirement. It is empty if they cannot satisfy it. */
export function limitedToLabels(
  listed: readonly string[],
  requirement: NodeSelectorRequirement,
): readonly NodeSelectorRequirement[] {
  if (!isSatisfiedBy(listed, requirement)) return []
  if (requirement.operator !== 'In') return [requirement]
  const values = requirement.values?.filter((value) => isSatisfiedBy(listed, { ...requirement, values: [value] }))
  return [{ ...requirement, ...(values && { values }) }]
}
