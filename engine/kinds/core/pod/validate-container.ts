/**
 * Validation of regular, init and ephemeral containers.
 *
 * Upstream: pkg/apis/core/validation/validation.go (validateContainerCommon, validateContainers,
 * validateInitContainers)
 * Left out: upstream allows an update to keep `RestartContainer` on an init container that had it before v1.37.
 */
import type { FieldError } from '../../../api/field-error.ts'
import type {
  Container,
  ContainerPort,
  ContainerResizePolicy,
  ContainerRestartRule,
  PodSpec,
} from '../../../api/types.generated.ts'
import {
  all,
  type Check,
  each,
  ifNotEmpty,
  ifSet,
  join,
  matchesFormat,
  NO_ERRORS,
  oneOf,
  requiredField,
} from '../../../api/validate/check.ts'
import {
  duplicate,
  forbidden,
  invalid,
  notFound,
  notSupported,
  required,
  tooLongList,
} from '../../../api/validate/field-errors.ts'
import { dnsLabel, portName } from '../../../api/validate/formats.ts'
import { PROTOCOLS, portNumber } from '../../../api/validate/ports.ts'
import type { SpecContext } from './spec-context.ts'
import { validateEnvironment, validateEnvironmentFrom } from './validate-env.ts'
import { validateVolumeDevices, validateVolumeMounts } from './validate-mounts.ts'
import { validateHooksAndProbes, validateNoHooksNorProbes } from './validate-probes.ts'
import { validateContainerResources } from './validate-resources.ts'
import { validateSecurityContext } from './validate-security.ts'
import { PULL_POLICIES } from './validate-volume-sources.ts'

const validatePortNumbers = all<ContainerPort>(
  requiredField('containerPort', portNumber),
  ifNotEmpty('hostPort', portNumber),
  requiredField('protocol', oneOf(...PROTOCOLS)),
)

/** Only valid port names are checked for duplicates. */
const validatePorts: Check<readonly ContainerPort[]> = (list, path) => {
  const seen = new Set<string>()
  return list.flatMap((port, index) => {
    const field = `${path}[${index}]`
    const name = port.name ?? ''
    const nameErrors = name === '' ? NO_ERRORS : matchesFormat(portName)(name, `${field}.name`)
    const duplicates = nameErrors.length === 0 && seen.has(name) ? [duplicate(`${field}.name`, name)] : NO_ERRORS
    if (nameErrors.length === 0 && name !== '') seen.add(name)
    return [...nameErrors, ...duplicates, ...validatePortNumbers(port, field)]
  })
}

const RESIZABLE = ['cpu', 'memory']
const RESIZE_POLICIES = ['NotRequired', 'RestartContainer']

const validateRequiredEnum = (
  value: string | undefined,
  supported: readonly string[],
  path: string,
): readonly FieldError[] => {
  if (!value) return [required(path)]
  return supported.includes(value) ? NO_ERRORS : [notSupported(path, value, supported)]
}

/** Upstream reports these errors on the list, not on the item. */
const validateResizePolicy =
  ({ restartPolicy: ofPod }: SpecContext): Check<readonly ContainerResizePolicy[]> =>
  (list, path) => {
    const seen = new Set<string>()
    return list.flatMap(({ resourceName = '', restartPolicy = '' }, index) => {
      const duplicates = seen.has(resourceName) ? [duplicate(`${path}[${index}]`, resourceName)] : NO_ERRORS
      seen.add(resourceName)
      const never = "must be 'NotRequired' when pod `restartPolicy` is 'Never'"
      return [
        ...duplicates,
        ...validateRequiredEnum(resourceName, RESIZABLE, path),
        ...validateRequiredEnum(restartPolicy, RESIZE_POLICIES, path),
        ...(ofPod === 'Never' && restartPolicy !== 'NotRequired' ? [invalid(path, restartPolicy, never)] : NO_ERRORS),
      ]
    })
  }

/** The checks for all container types, in upstream's order. */
const validateContainerCommon = (context: SpecContext): Check<Container> =>
  all<Container>(
    requiredField('name', matchesFormat(dnsLabel)),
    requiredField('image'),
    requiredField('terminationMessagePolicy', oneOf('File', 'FallbackToLogsOnError')),
    ifSet('ports', validatePorts),
    ifSet('env', validateEnvironment),
    ifSet('envFrom', validateEnvironmentFrom),
    (container, path) => validateVolumeMounts(context, container)(container.volumeMounts ?? [], `${path}.volumeMounts`),
    (container, path) =>
      validateVolumeDevices(context, container)(container.volumeDevices ?? [], `${path}.volumeDevices`),
    requiredField('imagePullPolicy', oneOf(...PULL_POLICIES)),
    ifSet('resources', validateContainerResources(context.claimNames)),
    ifSet('resizePolicy', validateResizePolicy(context)),
    ifSet('securityContext', validateSecurityContext(context.hostUsers)),
  )

const MAX_RESTART_RULES = 20
const MAX_EXIT_CODES = 255

const validateExitCodes: Check<NonNullable<ContainerRestartRule['exitCodes']>> = ({ operator, values = [] }, path) => [
  ...oneOf('In', 'NotIn')(operator ?? '', `${path}.operator`),
  ...(values.length > MAX_EXIT_CODES ? [tooLongList(`${path}.values`, MAX_EXIT_CODES)] : NO_ERRORS),
]

const validateRestartRule: Check<ContainerRestartRule> = ({ action, exitCodes: codes }, path) => [
  ...oneOf('Restart', 'RestartAllContainers')(action ?? '', `${path}.action`),
  ...(codes ? validateExitCodes(codes, `${path}.exitCodes`) : [required(`${path}.exitCodes`, 'must be specified')]),
]

const validateRestartRules: Check<Container> = ({ restartPolicy, restartPolicyRules: rules = [] }, path) => {
  if (rules.length === 0) return NO_ERRORS
  const missing = required(`${path}.restartPolicy`, 'must specify restartPolicy when restart rules are used')
  const tooMany =
    rules.length > MAX_RESTART_RULES ? [tooLongList(`${path}.restartPolicyRules`, MAX_RESTART_RULES)] : NO_ERRORS
  return [
    ...(restartPolicy === undefined ? [missing] : NO_ERRORS),
    ...tooMany,
    ...each(validateRestartRule)(rules, `${path}.restartPolicyRules`),
  ]
}

const RESTART_POLICIES = ['Always', 'Never', 'OnFailure']

/** A container-level restart policy and its rules. */
const validateContainerRestart: Check<Container> = all<Container>(
  ifSet('restartPolicy', oneOf(...RESTART_POLICIES)),
  validateRestartRules,
)

/** For an init container without `restartPolicy`, only the first error is reported. */
const validateInitRestart: Check<Container> = (container, path) =>
  validateContainerRestart(container, path).slice(0, container.restartPolicy === undefined ? 1 : undefined)

/** Host ports must be unique among containers that run at the same time. */
function validateUniqueHostPorts(containers: readonly Container[], path: string): readonly FieldError[] {
  const seen = new Set<string>()
  return containers.flatMap((container, index) =>
    (container.ports ?? []).flatMap(({ hostPort, hostIP = '', protocol = '' }, portIndex) => {
      if (!hostPort) return NO_ERRORS
      const key = `${protocol}/${hostIP}/${hostPort}`
      const duplicates = seen.has(key)
      seen.add(key)
      return duplicates ? [duplicate(`${path}[${index}].ports[${portIndex}].hostPort`, key)] : NO_ERRORS
    }),
  )
}

export function validateContainers(context: SpecContext, path: string): readonly FieldError[] {
  const list = context.spec.containers ?? []
  if (list.length === 0) return [required(path)]
  const seen = new Set<string>()
  const check = validateContainerCommon(context)
  const longRunningChecks = all<Container>(validateHooksAndProbes(context), validateContainerRestart)
  const errors = list.flatMap((container, index) => {
    const field = `${path}[${index}]`
    const duplicates = seen.has(container.name) ? [duplicate(`${field}.name`, container.name)] : NO_ERRORS
    seen.add(container.name)
    return [...check(container, field), ...duplicates, ...longRunningChecks(container, field)]
  })
  return join(errors, validateUniqueHostPorts(list, path))
}

const isSidecar = ({ restartPolicy }: Container): boolean => restartPolicy === 'Always'

/** An ordinary init container cannot be restarted for a resize. */
const validateNoRestartOnResize: Check<Container> = ({ resizePolicy = [] }, path) =>
  resizePolicy.flatMap(({ restartPolicy }, index) => {
    if (restartPolicy !== 'RestartContainer') return NO_ERRORS
    const detail = "must not be set to 'RestartContainer' for non-sidecar initContainers"
    return [invalid(`${path}.resizePolicy[${index}].restartPolicy`, restartPolicy, detail)]
  })

export function validateInitContainers(context: SpecContext, path: string): readonly FieldError[] {
  const list = context.spec.initContainers ?? []
  if (list.length === 0) return NO_ERRORS
  const seen = new Set((context.spec.containers ?? []).map(({ name }) => name))
  const check = validateContainerCommon(context)
  const longRunningChecks = validateHooksAndProbes(context)
  return list.flatMap((container, index) => {
    const field = `${path}[${index}]`
    const { name } = container
    const duplicates = seen.has(name) ? [duplicate(`${field}.name`, name)] : NO_ERRORS
    if (name) seen.add(name)
    return [
      ...check(container, field),
      ...validateInitRestart(container, field),
      ...duplicates,
      ...validateUniqueHostPorts([container], path),
      ...(isSidecar(container) ? longRunningChecks : validateNoHooksNorProbes)(container, field),
      ...(isSidecar(container) ? NO_ERRORS : validateNoRestartOnResize(container, field)),
    ]
  })
}

/** The fields that an ephemeral container cannot set. */
const FORBIDDEN_IN_EPHEMERAL = [
  'ports',
  'resources',
  'resizePolicy',
  'restartPolicy',
  'restartPolicyRules',
  'livenessProbe',
  'readinessProbe',
  'startupProbe',
  'lifecycle',
]

const NOT_EPHEMERAL = 'cannot be set for an Ephemeral Container'

const isSet = (value: unknown): boolean =>
  value !== undefined && !(typeof value === 'object' && value !== null && Object.keys(value).length === 0)

function validateEphemeralFields(container: Container, path: string): readonly FieldError[] {
  const fields = FORBIDDEN_IN_EPHEMERAL.filter((name) => isSet(container[name as keyof Container]))
  const mounts = (container.volumeMounts ?? []).flatMap((mount, index) =>
    (['subPath', 'subPathExpr'] as const)
      .filter((name) => mount[name])
      .map((name) => forbidden(`${path}.volumeMounts[${index}].${name}`, NOT_EPHEMERAL)),
  )
  return [...fields.map((name) => forbidden(`${path}.${name}`, NOT_EPHEMERAL)), ...mounts]
}

export function validateEphemeralContainerList(context: SpecContext, path: string): readonly FieldError[] {
  const list = (context.spec.ephemeralContainers ?? []) as readonly (Container & { targetContainerName?: string })[]
  if (list.length === 0) return NO_ERRORS
  const others = new Set(
    [...(context.spec.containers ?? []), ...(context.spec.initContainers ?? [])].map(({ name }) => name),
  )
  const seen = new Set(others)
  const check = validateContainerCommon(context)
  return list.flatMap((container, index) => {
    const field = `${path}[${index}]`
    const { name, targetContainerName: target } = container
    const duplicates = seen.has(name) ? [duplicate(`${field}.name`, name)] : NO_ERRORS
    seen.add(name)
    return [
      ...check(container, field),
      ...validateTrimmedImage(container, field),
      ...duplicates,
      ...(target && !others.has(target) ? [notFound(`${field}.targetContainerName`, target)] : NO_ERRORS),
      ...validateEphemeralFields(container, field),
    ]
  })
}

/** Templates may have whitespace around the image, which some tools use as a placeholder. Pods may not. */
export const validateTrimmedImage: Check<Container> = ({ image = '' }, path) =>
  image.trim() === image ? NO_ERRORS : [invalid(`${path}.image`, image, 'must not have leading or trailing whitespace')]

/** With `hostNetwork`, `hostPort` must equal `containerPort`. */
export function validateHostNetworkPorts({ hostNetwork, containers: list }: PodSpec, isPod: boolean, path: string) {
  if (!hostNetwork) return NO_ERRORS
  return (list ?? []).flatMap((container, index) =>
    (container.ports ?? []).flatMap(({ hostPort = 0, containerPort = 0 }, portIndex) =>
      (isPod || hostPort !== 0) && hostPort !== containerPort
        ? [
            invalid(
              `${path}[${index}].ports[${portIndex}].hostPort`,
              hostPort,
              'must match `containerPort` when `hostNetwork` is true',
            ),
          ]
        : NO_ERRORS,
    ),
  )
}
