/**
 * Validation of Dynamic Resource Allocation (DRA) device requests, shared by ResourceClaims, their templates and
 * DeviceClasses.
 *
 * Upstream: pkg/apis/resource/validation/validation.go
 */
import { selectorMistake } from '../../api/expressions/device.ts'
import type {
  Device,
  DeviceClaim,
  DeviceClaimConfiguration,
  DeviceClassConfiguration,
  DeviceConstraint,
  DeviceRequest,
  DeviceSelector,
  DeviceSubRequest,
  DeviceToleration,
  ExactDeviceRequest,
  OpaqueDeviceConfiguration,
} from '../../api/types.generated.ts'
import { all, at, type Check, each, FINE, itemsOf, join, like, must, oneOf } from '../../api/validate/check.ts'
import { dnsLabel, dnsSubdomain, labelValue, patternText, qualifiedName } from '../../api/validate/formats.ts'
import { duplicate, invalid, required, tooLong } from '../../api/validate/problems.ts'

export const positive: Check<number> = must((value) => value > 0, 'must be greater than zero')

/** Validates each item and rejects duplicates. */
export const distinct =
  <T>(name: (item: T) => unknown, check: Check<T>): Check<readonly T[]> =>
  (list, path) => [
    ...each(check)(list, path),
    ...list.flatMap((item, index) =>
      list.slice(0, index).some((other) => name(other) === name(item))
        ? [duplicate(`${path}[${index}]`, name(item))]
        : FINE,
    ),
  ]

const MOST_OF_A_DRIVER = 63

export const driverName: Check<string> = (name, path) =>
  name === ''
    ? [required(path)]
    : [
        ...(name.length > MOST_OF_A_DRIVER ? [tooLong(path, MOST_OF_A_DRIVER)] : FINE),
        ...dnsSubdomain(name.toLowerCase()).map((detail) => invalid(path, name, detail)),
      ]

const conditions = distinct<string | null>(
  (name) => name,
  (name, path) => like(qualifiedName)(name ?? '', path),
)

/** `bindingConditions` and `bindingFailureConditions` must be set together. */
export const bindingConditions: Check<Pick<Device, 'bindingConditions' | 'bindingFailureConditions'>> = (one, path) => {
  const { bindingConditions: waits, bindingFailureConditions: failures } = one
  const isAlone = itemsOf(waits).length > 0 && itemsOf(failures).length === 0
  const isOnlyFailing = itemsOf(waits).length === 0 && itemsOf(failures).length > 0
  const failing = `${path}.bindingFailureConditions`
  const waiting = `${path}.bindingConditions`
  return [
    ...conditions(itemsOf(waits), waiting),
    ...conditions(itemsOf(failures), failing),
    ...(isAlone
      ? [invalid(failing, failures, 'bindingFailureConditions are required to use bindingConditions')]
      : FINE),
    ...(isOnlyFailing
      ? [invalid(waiting, waits, 'bindingConditions are required to use bindingFailureConditions')]
      : FINE),
  ]
}

const MOST_OF_A_NAME = 32
const C_IDENTIFIER = '[A-Za-z_][A-Za-z0-9_]*'
const identifierText = patternText(
  "a valid C identifier must start with alphabetic character or '_', followed by a string of alphanumeric characters or '_'",
  C_IDENTIFIER,
  ['my_name', 'MY_NAME', 'MyName'],
)
const isIdentifier = new RegExp(`^${C_IDENTIFIER}$`)

const identifier: Check<string> = (name, path) => [
  ...(name.length > MOST_OF_A_NAME ? [tooLong(path, MOST_OF_A_NAME)] : FINE),
  ...(isIdentifier.test(name) ? FINE : [invalid(path, name, identifierText)]),
]

/** An attribute name is `name` or `driver.example.com/name`. */
export const attributeName: Check<string> = (name, path) => {
  if (name === '') return [required(path, 'name required')]
  const [first = '', second] = name.split('/')
  if (second === undefined) return identifier(first, path)
  return [
    ...(first === '' ? [required(path, 'the domain must not be empty')] : driverName(first, path)),
    ...(second === '' ? [required(path, 'the name must not be empty')] : identifier(second, path)),
  ]
}

const fullAttributeName: Check<string> = (name, path) => [
  ...(name === '' ? identifier(name, path) : attributeName(name, path)),
  ...(name.includes('/')
    ? FINE
    : [invalid(path, name, 'a fully qualified name must be a domain and a name separated by a slash')]),
]

export const selector: Check<DeviceSelector | null> = (one, path) => {
  if (!one?.cel) return [required(`${path}.cel`)]
  const { expression = '' } = one.cel
  const mistake = selectorMistake(expression)
  return mistake === undefined ? FINE : [invalid(`${path}.cel.expression`, expression, mistake)]
}

const opaque: Check<OpaqueDeviceConfiguration> = ({ driver = '', parameters }, path) => {
  const at = `${path}.parameters`
  if (parameters === undefined || parameters === null) return [...driverName(driver, `${path}.driver`), required(at)]
  const isObject = typeof parameters === 'object' && !Array.isArray(parameters)
  return [
    ...driverName(driver, `${path}.driver`),
    ...(isObject ? FINE : [invalid(at, '<value omitted>', 'must be a valid JSON object')]),
  ]
}

export const configuration: Check<DeviceClassConfiguration | null> = (one, path) =>
  one?.opaque ? opaque(one.opaque, `${path}.opaque`) : [required(`${path}.opaque`)]

export const EFFECTS = ['NoExecute', 'NoSchedule', 'None']

const toleration: Check<DeviceToleration> = ({ key, operator = '', value = '', effect }, path) => [
  ...(key ? like(qualifiedName)(key, `${path}.key`) : FINE),
  ...oneOf('Equal', 'Exists')(operator, `${path}.operator`),
  ...(operator === 'Equal' ? like(labelValue)(value, `${path}.value`) : FINE),
  ...(operator === 'Exists' && value !== ''
    ? [invalid(`${path}.value`, value, 'must be empty for operator `Exists`')]
    : FINE),
  ...(effect ? oneOf(...EFFECTS)(effect, `${path}.effect`) : FINE),
]

const className: Check<string> = (name, path) => (name === '' ? [required(path)] : like(dnsSubdomain)(name, path))

const amount: Check<Pick<ExactDeviceRequest, 'allocationMode' | 'count'>> = ({ allocationMode, count = 0 }, path) => {
  if (allocationMode === 'ExactCount') return positive(count, `${path}.count`)
  if (allocationMode !== 'All') return oneOf('All', 'ExactCount')(allocationMode ?? '', `${path}.allocationMode`)
  return count === 0 ? FINE : [invalid(`${path}.count`, count, "must not be specified when allocationMode is 'All'")]
}

const wish: Check<ExactDeviceRequest | DeviceSubRequest> = all<ExactDeviceRequest | DeviceSubRequest>(
  ({ deviceClassName = '' }, path) => className(deviceClassName, `${path}.deviceClassName`),
  at('selectors', each(selector)),
  amount,
  at('tolerations', each(toleration)),
)

const label = like(dnsLabel)

const alternative: Check<DeviceSubRequest> = (one, path) => [
  ...label(one.name ?? '', `${path}.name`),
  ...wish(one, path),
]

const ONE_WAY = 'exactly one of `exactly` or `firstAvailable` is required'

const request: Check<DeviceRequest> = ({ name = '', exactly, firstAvailable }, path) => {
  const alternatives = itemsOf(firstAvailable)
  const named = label(name, `${path}.name`)
  if (exactly && alternatives.length > 0)
    return [...named, invalid(path, null, `${ONE_WAY}, but multiple fields are set`)]
  return [
    ...named,
    ...distinct<DeviceSubRequest>((one) => one.name ?? '', alternative)(alternatives, `${path}.firstAvailable`),
    ...(exactly ? wish(exactly, `${path}.exactly`) : FINE),
    ...(exactly || alternatives.length > 0 ? FINE : [required(path, ONE_WAY)]),
  ]
}

/** Validates a reference to `request` or `request/subrequest`. */
export const requestOf = (names: ReadonlySet<string>): Check<string> => {
  const known = must<string>(
    (name) => names.has(name),
    "must be the name of a request in the claim or the name of a request and a subrequest separated by '/'",
  )
  return (name, path) => [...name.split('/').flatMap((part) => label(part, path)), ...known(name, path)]
}

export const namesIn = (requests: readonly DeviceRequest[]): ReadonlySet<string> =>
  new Set(
    requests.flatMap(({ name, firstAvailable }) => [
      name,
      ...itemsOf(firstAvailable).map((alternative) => `${name}/${alternative.name}`),
    ]),
  )

const ONE_ATTRIBUTE = 'exactly one of "matchAttribute" or "distinctAttribute" is required, but multiple fields are set'

const itself = (name: string): string => name

export const deviceClaim: Check<DeviceClaim> = (claim, path) => {
  const requests = itemsOf(claim.requests)
  const mentioned = distinct(itself, requestOf(namesIn(requests)))
  const constraint: Check<DeviceConstraint> = (one, at) => {
    const { matchAttribute: match, distinctAttribute: differ } = one
    return [
      ...mentioned(itemsOf(one.requests), `${at}.requests`),
      ...(match === undefined ? FINE : fullAttributeName(match, `${at}.matchAttribute`)),
      ...(differ === undefined ? FINE : fullAttributeName(differ, `${at}.distinctAttribute`)),
      ...(match === undefined && differ === undefined ? [required(at, ONE_ATTRIBUTE)] : FINE),
    ]
  }
  const config: Check<DeviceClaimConfiguration> = (one, at) =>
    join(mentioned(itemsOf(one.requests), `${at}.requests`), configuration(one, at))
  return [
    ...distinct<DeviceRequest>(({ name = '' }) => name, request)(requests, `${path}.requests`),
    ...each(constraint)(itemsOf(claim.constraints), `${path}.constraints`),
    ...each(config)(itemsOf(claim.config), `${path}.config`),
  ]
}
