/** Breaking mutations of the way from a client to a Pod: the ports and the selector of a Service, and the workload behind it. */
import { jsonMapAt, jsonTextAt } from '../../std/json-value.ts'
import { addressMutation } from './addresses.ts'
import {
  childField,
  containerFields,
  type Entry,
  type Field,
  fieldAt,
  fieldsMatching,
  podField,
  selectedWorkloads,
  siblingField,
} from './entries.ts'
import { createMutation, type Mutation, removeField, setField, valueMutation } from './mutation.ts'
import { dependentEntries, type Original } from './original.ts'

/** Its clients are outside the cluster. */
const isExposed = ({ object }: Entry): boolean =>
  ['LoadBalancer', 'NodePort'].includes(jsonTextAt(object, 'spec', 'type'))

/** Changes a field that holds the number or the name of a port. */
export const portMutation = ({ otherPort, typo }: Original, field: Field, related: readonly Entry[]): Mutation =>
  typeof field.value === 'number'
    ? valueMutation('changed-port', field, otherPort(field.value), related)
    : valueMutation('changed-port-name', field, typo(field.value), related)

function selectionMutations(
  { typo, otherName }: Original,
  service: Entry,
  backends: readonly Entry[],
): readonly Mutation[] {
  const selector = fieldsMatching(fieldAt(service), 'spec.selector.*')
  const changes = selector.flatMap((field) =>
    [typo(field.value), otherName(field.value)].map((value) => ({ field, value })),
  )
  const ofSelector = changes.map(({ field, value }) => valueMutation('changed-selector', field, value, backends))
  // Another workload would go on serving.
  if (backends.length > 1) return ofSelector
  const workload = backends[0]!
  const ofLabels = changes.map(({ field, value }) => {
    const key = field.path.at(-1)!
    const label = podField(workload, 'metadata', 'labels', key)
    const both = [label, fieldAt(workload, 'spec', 'selector', 'matchLabels', key)].filter(
      (one) => one.value !== undefined,
    )
    const change = `is ${value} instead of ${label.value}, which ${service.title} selects`
    return createMutation(
      'changed-label',
      label,
      change,
      both.map((one) => setField(one, value)),
      [service],
    )
  })
  const whole = fieldAt(workload)
  return [
    ...ofSelector,
    ...ofLabels,
    createMutation('deleted-workload', whole, 'is deleted', [removeField(whole)], [service]),
  ]
}

function targetPortMutations(original: Original, port: Field, backends: readonly Entry[]): readonly Mutation[] {
  const target = childField(port, 'targetPort')
  const value = target.value ?? childField(port, 'port').value
  if (typeof value === 'number') return [valueMutation('changed-port', target, original.otherPort(value), backends)]
  const declared = backends
    .flatMap(containerFields)
    .flatMap((container) => fieldsMatching(container, 'ports.*.name'))
    .filter((name) => name.value === value)
  if (declared.length === 0) return []
  const renamed = valueMutation('changed-port-name', declared[0]!, original.otherName('port'), [port.entry])
  return [portMutation(original, target, backends), ...(declared.length === 1 ? [renamed] : [])]
}

function servicePortMutations(original: Original, port: Field, backends: readonly Entry[]): readonly Mutation[] {
  const service = port.entry
  const number = childField(port, 'port')
  const name = childField(port, 'name')
  const references = original.neededLinks
    .filter(({ target }) => target === service)
    .flatMap(({ field }) => fieldsMatching(siblingField(field), 'port', 'port.*'))
    .filter(({ value }) => value === number.value || value === name.value)
  const addresses = original.addresses.filter((address) => address.service === service && address.port === number.value)
  const ofClients = [
    ...references.flatMap((field) => [
      portMutation(original, field, [service]),
      portMutation(original, field.value === name.value ? name : number, [field.entry]),
    ]),
    ...addresses.map((address) =>
      addressMutation(
        'changed-address',
        address,
        address.text.replace(/(:\d+)?$/, `:${original.otherPort(address.port!)}`),
      ),
    ),
  ]
  // The clients of a headless Service connect to its Pods directly, whatever ports it lists.
  if (jsonMapAt(service.object, 'spec').clusterIP === 'None') return ofClients
  const isUsed = ofClients.length > 0 || fieldsMatching(fieldAt(service), 'spec.ports.*').length === 1
  return [
    ...ofClients,
    ...(addresses.length > 0
      ? [
          portMutation(
            original,
            number,
            addresses.map(({ client }) => client),
          ),
        ]
      : []),
    ...(isUsed ? targetPortMutations(original, port, backends) : []),
  ]
}

export const serviceMutations = (original: Original): readonly Mutation[] =>
  original.entries
    .filter((entry) => entry.kind === 'Service' && (isExposed(entry) || dependentEntries(original, entry).length > 0))
    .flatMap((service) => {
      const backends = selectedWorkloads(original.entries, service)
      if (backends.length === 0) return []
      const ports = fieldsMatching(fieldAt(service), 'spec.ports.*')
      return [
        ...selectionMutations(original, service, backends),
        ...ports.flatMap((port) => servicePortMutations(original, port, backends)),
      ]
    })
