/**
 * Validation and preparation of ResourceSlices, in which a DRA driver publishes its devices.
 *
 * Upstream: pkg/apis/resource/validation/validation.go (validateResourceSliceSpec)
 */
import type { Problem } from '../../api/problem.ts'
import type {
  CounterSet,
  Device,
  DeviceAttribute,
  DeviceCapacity,
  DeviceCounterConsumption,
  DeviceTaint,
  NodeSelector,
  ResourcePool,
  ResourceSlice,
  ResourceSliceSpec,
} from '../../api/types.generated.ts'
import { type Check, each, eachEntry, FINE, itemsOf, like, must, oneOf } from '../../api/validate/check.ts'
import { dnsLabel, dnsSubdomain, labelValue, qualifiedName } from '../../api/validate/formats.ts'
import { unchanged } from '../../api/validate/immutable.ts'
import { internalForm } from '../../api/validate/internal-form.ts'
import { forbidden, invalid, required, tooLong } from '../../api/validate/problems.ts'
import { nodeSelector } from '../core/pod/validate-affinity.ts'
import { requestPolicy } from './request-policy.ts'
import { attributeName, bindingConditions, distinct, driverName, EFFECTS, positive } from './requests.ts'

const MOST_OF_A_POOL = 253

const notNegative: Check<number> = must((value) => value >= 0, 'must be greater than or equal to zero')

export const poolName: Check<string> = (name, path) =>
  name === ''
    ? [required(path)]
    : [
        ...(name.length > MOST_OF_A_POOL ? [tooLong(path, MOST_OF_A_POOL)] : FINE),
        ...name.split('/').flatMap((part) => like(dnsSubdomain)(part, path)),
      ]

const pool: Check<Partial<ResourcePool>> = ({ name = '', resourceSliceCount = 0, generation = 0 }, path) => [
  ...poolName(name, `${path}.name`),
  ...positive(resourceSliceCount, `${path}.resourceSliceCount`),
  ...notNegative(generation, `${path}.generation`),
]

const trueOrUnset: Check<boolean> = must((value) => value, 'must be either unset or set to true')

const oneNode: Check<NodeSelector> = (selector, path) => {
  const { nodeSelectorTerms: terms } = selector
  const { NodeSelectorTerms: shown } = internalForm('NodeSelector', selector) as { NodeSelectorTerms: unknown }
  return [
    ...nodeSelector(selector, path),
    ...(terms?.length === 1
      ? FINE
      : [
          invalid(
            `${path}.nodeSelectorTerms`,
            terms?.length === 0 ? terms : shown,
            'must have exactly one node selector term',
          ),
        ]),
  ]
}

type Place = Pick<ResourceSliceSpec, 'nodeName' | 'nodeSelector' | 'allNodes' | 'perDeviceNodeSelection'>

/** Returns the node selection fields that are set, and their errors. */
function placeProblems(
  place: Place,
  path: string,
  emptyName: string,
): readonly [readonly string[], readonly Problem[]] {
  const { nodeName, nodeSelector: selector, allNodes, perDeviceNodeSelection: each } = place
  const chosen = [
    ...(nodeName ? ['`nodeName`'] : FINE),
    ...(selector ? ['`nodeSelector`'] : FINE),
    ...(allNodes ? ['`allNodes`'] : FINE),
    ...(each ? ['`perDeviceNodeSelection`'] : FINE),
  ] as readonly string[]
  return [
    chosen,
    [
      ...(nodeName === '' ? [invalid(`${path}.nodeName`, '', emptyName)] : FINE),
      ...(nodeName ? like(dnsSubdomain)(nodeName, `${path}.nodeName`) : FINE),
      ...(selector ? oneNode(selector, `${path}.nodeSelector`) : FINE),
      ...(allNodes === undefined ? FINE : trueOrUnset(allNodes, `${path}.allNodes`)),
      ...(each === undefined ? FINE : trueOrUnset(each, `${path}.perDeviceNodeSelection`)),
    ],
  ]
}

function exactlyOne(chosen: readonly string[], path: string, detail: string, more = ''): readonly Problem[] {
  if (chosen.length === 0) return [required(path, detail)]
  return chosen.length === 1 ? FINE : [invalid(path, `{${chosen.join(', ')}}`, `${detail}${more}`)]
}

const MOST_OF_A_TEXT = 64
const NUMBER = '(0|[1-9]\\d*)'
const WORD = '(0|[1-9]\\d*|\\d*[a-zA-Z-][0-9a-zA-Z-]*)'
const SEMVER = new RegExp(
  `^${NUMBER}\\.${NUMBER}\\.${NUMBER}(-${WORD}(\\.${WORD})*)?(\\+[0-9a-zA-Z-]+(\\.[0-9a-zA-Z-]+)*)?$`,
)

const short: Check<string> = (text, path) => (text.length > MOST_OF_A_TEXT ? [tooLong(path, MOST_OF_A_TEXT)] : FINE)

const version: Check<string> = (text, path) => [
  ...(SEMVER.test(text) ? FINE : [invalid(path, text, 'must be a string compatible with semver.org spec 2.0.0')]),
  ...short(text, path),
]

/** The internal form of an attribute. List values are behind a disabled feature gate. */
const keptAttribute = ({ int, bool, string, version }: DeviceAttribute): object => ({
  IntValue: int ?? null,
  BoolValue: bool ?? null,
  StringValue: string ?? null,
  VersionValue: version ?? null,
  IntValues: null,
  BoolValues: null,
  StringValues: null,
  VersionValues: null,
})

const attribute = (value: DeviceAttribute | null, path: string, key: string): readonly Problem[] => {
  const kept = keptAttribute(value ?? {})
  const count = Object.values(kept).filter((one) => one !== null).length
  return [
    ...attributeName(key, path),
    ...(value?.string ? short(value.string, `${path}.string`) : FINE),
    ...(typeof value?.version === 'string' ? version(value.version, `${path}.version`) : FINE),
    ...(count === 1 ? FINE : [invalid(path, count === 0 ? '' : kept, 'exactly one value must be specified')]),
  ]
}

const capacity =
  (isShared: boolean) =>
  (value: DeviceCapacity | null, path: string, key: string): readonly Problem[] => [
    ...attributeName(key, path),
    ...(value?.requestPolicy
      ? isShared
        ? requestPolicy(value.requestPolicy, value.value, `${path}.requestPolicy`)
        : [forbidden(`${path}.requestPolicy`, 'allowMultipleAllocations must be true')]
      : FINE),
  ]

const taint: Check<DeviceTaint | null> = (one, path) => {
  const { key = '', value = '', effect = '' } = one ?? {}
  return [
    ...like(qualifiedName)(key, `${path}.key`),
    ...(value === '' ? FINE : like(labelValue)(value, `${path}.value`)),
    ...(effect === '' ? [required(`${path}.effect`)] : oneOf(...EFFECTS)(effect, `${path}.effect`)),
  ]
}

const named: Check<string> = (name, path) => (name === '' ? [required(path)] : like(dnsLabel)(name, path))

const isNothing = (map: object | undefined): boolean => Object.keys(map ?? {}).length === 0

const consumption: Check<DeviceCounterConsumption | null> = (one, path) => [
  ...named(one?.counterSet ?? '', `${path}.counterSet`),
  ...(isNothing(one?.counters) ? [required(`${path}.counters`)] : FINE),
]

const counterSet: Check<CounterSet | null> = (one, path) => [
  ...named(one?.name ?? '', `${path}.name`),
  ...(isNothing(one?.counters) ? [required(`${path}.counters`)] : FINE),
]

const IN_SLICE = 'in the ResourceSlice spec'
const ONLY_EACH = `\`nodeName\`, \`nodeSelector\` and \`allNodes\` can only be set if \`perDeviceNodeSelection\` is set to true ${IN_SLICE}`
const ONE_EACH = `exactly one of \`nodeName\`, \`nodeSelector\`, or \`allNodes\` is required when \`perDeviceNodeSelection\` is set to true ${IN_SLICE}`

function devicePlace(device: Device, path: string, isEach: boolean): readonly Problem[] {
  if (isEach) {
    const [chosen, problems] = placeProblems(device, path, 'must not be empty')
    return [...problems, ...exactlyOne(chosen, path, ONE_EACH)]
  }
  const { nodeName, nodeSelector: selector, allNodes } = device
  return nodeName === undefined && selector === undefined && allNodes === undefined
    ? FINE
    : [invalid(path, null, ONLY_EACH)]
}

const device =
  (isEach: boolean): Check<Device> =>
  (one, path) => [
    ...like(dnsLabel)(one.name ?? '', `${path}.name`),
    ...eachEntry(attribute)(one.attributes ?? {}, `${path}.attributes`),
    ...eachEntry(capacity(one.allowMultipleAllocations === true))(one.capacity ?? {}, `${path}.capacity`),
    ...each(taint)(itemsOf(one.taints), `${path}.taints`),
    ...distinct<DeviceCounterConsumption | null>((set) => set?.counterSet ?? '', consumption)(
      itemsOf(one.consumesCounters),
      `${path}.consumesCounters`,
    ),
    ...devicePlace(one, path, isEach),
    ...bindingConditions(one, path),
  ]

const ONE_PLACE = 'exactly one of `nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection` is required'

function specProblems(spec: ResourceSliceSpec, old?: ResourceSliceSpec): readonly Problem[] {
  const [chosen, places] = placeProblems(spec, 'spec', 'must be either unset or set to a non-empty string')
  const { devices, sharedCounters: shared } = spec
  return [
    ...driverName(spec.driver ?? '', 'spec.driver'),
    ...pool(spec.pool ?? {}, 'spec.pool'),
    ...(old
      ? [
          ...unchanged('spec.pool.name', spec.pool?.name ?? '', old.pool?.name ?? ''),
          ...unchanged('spec.driver', spec.driver ?? '', old.driver ?? ''),
          ...unchanged('spec.nodeName', spec.nodeName, old.nodeName),
        ]
      : FINE),
    ...places,
    ...exactlyOne(chosen, 'spec', ONE_PLACE, ', but multiple fields are set'),
    ...(itemsOf(devices).length > 0 && itemsOf(shared).length > 0
      ? [invalid('spec', '', 'only one of `sharedCounters` or `devices` is allowed')]
      : FINE),
    ...distinct<Device>(({ name = '' }) => name, device(spec.perDeviceNodeSelection === true))(
      itemsOf(devices),
      'spec.devices',
    ),
    ...distinct<CounterSet | null>((set) => set?.name ?? '', counterSet)(itemsOf(shared), 'spec.sharedCounters'),
  ]
}

export const validateSlice = ({ spec }: ResourceSlice): readonly Problem[] => specProblems(spec)

export const validateSliceUpdate = ({ spec }: ResourceSlice, old: ResourceSlice): readonly Problem[] =>
  specProblems(spec, old.spec)

/** Drops list attributes and node allocatable mappings, whose feature gates are off, and timestamps new taints. */
const keptDevice = (now: string) => (one: Device) => {
  const { nodeAllocatableResourceMappings: _mappings, attributes, taints, ...rest } = one
  const scalars = ([key, value]: readonly [string, DeviceAttribute]) => {
    const { ints: _ints, bools: _bools, strings: _strings, versions: _versions, ...scalar } = value ?? {}
    return [key, scalar] as const
  }
  return {
    ...rest,
    ...(attributes && { attributes: Object.fromEntries(Object.entries(attributes).map(scalars)) }),
    ...(taints && { taints: taints.map((taint) => ({ timeAdded: now, ...taint })) }),
  }
}

export function preparedSlice(slice: ResourceSlice, now: string): ResourceSlice {
  const { devices } = slice.spec
  return devices ? { ...slice, spec: { ...slice.spec, devices: devices.map(keptDevice(now)) } } : slice
}
