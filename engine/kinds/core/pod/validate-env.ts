/**
 * Validation of a container's `env` and `envFrom`, including the downward API.
 *
 * Upstream: pkg/apis/core/validation/validation.go (ValidateEnv, ValidateEnvFrom)
 */

import type {
  EnvFromSource,
  EnvVar,
  EnvVarSource,
  FileKeySelector,
  ObjectFieldSelector,
  PodSpec,
  ResourceFieldSelector,
} from '../../../api/types.generated.ts'
import {
  all,
  type Check,
  each,
  ifNotEmpty,
  itemsOf,
  join,
  matchesFormat,
  NO_ERRORS,
  requiredField,
} from '../../../api/validate/check.ts'
import { invalid, notFound, notSupported, required } from '../../../api/validate/field-errors.ts'
import {
  asPrefix,
  configMapKey,
  dnsLabel,
  dnsSubdomain,
  envVarName,
  qualifiedName,
} from '../../../api/validate/formats.ts'
import { noBacksteps } from '../../../api/validate/paths.ts'
import { getOwn } from '../../../std/own.ts'
import { visitContainers } from './visit-containers.ts'

/** The downward API fields allowed in environment variables. */
const ENV_FIELD_PATHS = [
  'metadata.name',
  'metadata.namespace',
  'metadata.uid',
  'spec.nodeName',
  'spec.serviceAccountName',
  'status.hostIP',
  'status.hostIPs',
  'status.podIP',
  'status.podIPs',
]

const VOLUME_FIELD_PATHS = [
  'metadata.annotations',
  'metadata.labels',
  'metadata.name',
  'metadata.namespace',
  'metadata.uid',
]

/** All downward API fields. Environment variables and volumes each allow a subset. */
const ALL_FIELD_PATHS: ReadonlySet<string> = new Set([
  ...ENV_FIELD_PATHS,
  ...VOLUME_FIELD_PATHS,
  'spec.restartPolicy',
  'spec.schedulerName',
  'status.phase',
])

const SUBSCRIPT = /^(.*)\['(.*)'\]$/

const SUBSCRIPTED: Readonly<Record<string, (key: string) => string>> = {
  'metadata.annotations': (key) => key.toLowerCase(),
  'metadata.labels': (key) => key,
}

function conversionError(version: string, path: string): string | undefined {
  if (version !== 'v1') return `unsupported pod version: ${version}`
  const name = SUBSCRIPT.exec(path)?.[1]
  const isSupported = name === undefined ? ALL_FIELD_PATHS.has(path) : getOwn(SUBSCRIPTED, name) !== undefined
  return isSupported ? undefined : `field label not supported: ${name ?? path}`
}

const validateFieldSelector =
  (allowed: readonly string[]): Check<ObjectFieldSelector> =>
  ({ apiVersion, fieldPath }, path) => {
    if (!apiVersion) return [required(`${path}.apiVersion`)]
    if (!fieldPath) return [required(`${path}.fieldPath`)]
    const detail = conversionError(apiVersion, fieldPath)
    if (detail) return [invalid(`${path}.fieldPath`, fieldPath, `error converting fieldPath: ${detail}`)]
    const [, name, key] = SUBSCRIPT.exec(fieldPath) ?? []
    if (name !== undefined) return matchesFormat(qualifiedName)(SUBSCRIPTED[name]!(key!), path)
    return allowed.includes(fieldPath) ? NO_ERRORS : [notSupported(`${path}.fieldPath`, fieldPath, allowed)]
  }

const RESOURCES = [
  'limits.cpu',
  'limits.ephemeral-storage',
  'limits.memory',
  'requests.cpu',
  'requests.ephemeral-storage',
  'requests.memory',
]

const HUGE_PAGES = /^(requests|limits)\.hugepages-/

const BYTES = ['1', '1k', '1M', '1G', '1T', '1P', '1E', '1Ki', '1Mi', '1Gi', '1Ti', '1Pi', '1Ei']

interface Divisors {
  readonly of: RegExp
  readonly allowed: readonly string[]
  readonly description: string
  readonly resource: string
}

const DIVISORS: readonly Divisors[] = [
  { of: /\.cpu$/, allowed: ['1m', '1'], description: '1m and 1', resource: 'cpu' },
  { of: /\.memory$/, allowed: BYTES, description: BYTES.join(', '), resource: 'memory' },
  {
    of: /\.ephemeral-storage$/,
    allowed: BYTES,
    description: BYTES.join(', '),
    resource: 'local ephemeral storage',
  },
  { of: HUGE_PAGES, allowed: BYTES, description: BYTES.join(', '), resource: 'hugepages' },
]

const validateDivisor: Check<ResourceFieldSelector> = ({ resource, divisor: value }, path) => {
  if (value === undefined || value === '0') return NO_ERRORS
  const rule = DIVISORS.find(({ of }) => of.test(resource))
  if (!rule || rule.allowed.includes(value)) return NO_ERRORS
  const message = `only divisor's values ${rule.description} are supported with the ${rule.resource} resource`
  return [invalid(`${path}.divisor`, resource, message)]
}

const validateResourceName =
  (inFile: boolean): Check<ResourceFieldSelector> =>
  ({ containerName, resource }, path) => {
    if (inFile && !containerName) return [required(`${path}.containerName`)]
    if (!resource) return [required(`${path}.resource`)]
    return RESOURCES.includes(resource) || HUGE_PAGES.test(resource)
      ? NO_ERRORS
      : [notSupported(`${path}.resource`, resource, RESOURCES)]
  }

const validateResourceSelector = (inFile: boolean): Check<ResourceFieldSelector> =>
  all<ResourceFieldSelector>(validateResourceName(inFile), validateDivisor)

export const validateFieldInFile = validateFieldSelector(VOLUME_FIELD_PATHS)
export const validateResourceInFile = validateResourceSelector(true)

interface KeySelector {
  readonly name?: string
  readonly key: string
}

const validateKeySelector = all<KeySelector>(
  (value, path) => matchesFormat(dnsSubdomain)(value.name ?? '', `${path}.name`),
  requiredField('key', matchesFormat(configMapKey)),
)

const validateFileKey = all<FileKeySelector>(
  requiredField('key', matchesFormat(envVarName)),
  requiredField('volumeName', matchesFormat(dnsLabel)),
  requiredField('path', noBacksteps),
)

/** The volume of a `fileKeyRef` must be an emptyDir of the same Pod. */
export const validateFileKeyRefVolumes: Check<PodSpec> = (spec, path) =>
  visitContainers(spec, path, ({ env }, childPath) =>
    itemsOf(env).flatMap(({ valueFrom }, index) => {
      if (!valueFrom?.fileKeyRef) return NO_ERRORS
      const { volumeName = '' } = valueFrom.fileKeyRef
      const field = `${childPath}.env[${index}].valueFrom.fileKeyRef.volumeName`
      const volume = spec.volumes?.find(({ name }) => name === volumeName)
      if (!volume) return [notFound(field, volumeName)]
      return volume.emptyDir ? NO_ERRORS : [invalid(field, volumeName, 'referenced volume must be of type emptyDir')]
    }),
  )

type Sources = readonly (readonly [name: string, check: Check<never>])[]

/** Validates and counts the sources that are set. */
function checkSources(value: object, path: string, sources: Sources) {
  let count = 0
  let errors = NO_ERRORS
  for (const [name, check] of sources) {
    const source = getOwn(value as Record<string, never>, name)
    if (source === undefined) continue
    count++
    errors = join(errors, check(source, `${path}.${name}`))
  }
  return { count, errors }
}

const NO_SOURCE =
  'must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef`, `secretKeyRef` or `fileKeyRef`'
const TWO_SOURCES = 'may not have more than one field specified at a time'

function sourceCountError(count: number, value: string | undefined): string | undefined {
  if (count === 0) return NO_SOURCE
  if (value) return 'may not be specified when `value` is not empty'
  return count > 1 ? TWO_SOURCES : undefined
}

const SOURCES: Sources = [
  ['fieldRef', validateFieldSelector(ENV_FIELD_PATHS)],
  ['resourceFieldRef', validateResourceSelector(false)],
  ['configMapKeyRef', validateKeySelector],
  ['secretKeyRef', validateKeySelector],
  ['fileKeyRef', validateFileKey],
]

const validateValueFrom: Check<EnvVar> = ({ value, valueFrom: source }, path) => {
  if (!source) return NO_ERRORS
  const { count, errors } = checkSources(source satisfies EnvVarSource, `${path}.valueFrom`, SOURCES)
  const detail = sourceCountError(count, value)
  return detail ? [...errors, invalid(`${path}.valueFrom`, '', detail)] : errors
}

export const validateEnvironment: Check<readonly EnvVar[]> = each(
  all<EnvVar>(requiredField('name', matchesFormat(envVarName)), validateValueFrom),
)

const validateReferenceName = requiredField<{ readonly name?: string }, 'name'>('name', (name, path) =>
  matchesFormat((text) => dnsSubdomain(asPrefix(text)))(name, path),
)

const ENV_FROM_SOURCES: Sources = [
  ['configMapRef', validateReferenceName],
  ['secretRef', validateReferenceName],
]

/** Upstream reports the error on the list, not on the item. */
const validateEnvFrom =
  (listPath: string): Check<EnvFromSource> =>
  (value, path) => {
    const prefix = ifNotEmpty<EnvFromSource, 'prefix'>('prefix', matchesFormat(envVarName))(value, path)
    const { count, errors } = checkSources(value, path, ENV_FROM_SOURCES)
    const found = join(prefix, errors)
    if (count === 1) return found
    const detail = count === 0 ? 'must specify one of: `configMapRef` or `secretRef`' : TWO_SOURCES
    return [...found, invalid(listPath, '', detail)]
  }

export const validateEnvironmentFrom: Check<readonly EnvFromSource[]> = (list, path) =>
  each(validateEnvFrom(path))(list, path)
