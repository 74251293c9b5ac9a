/**
 * Validation of in-place Pod resize, which can change only the CPU and memory of containers.
 *
 * Upstream: pkg/apis/core/validation/validation.go (ValidatePodResize)
 */

import { withField } from '../../../api/defaulting.ts'
import type { FieldError } from '../../../api/field-error.ts'
import type { Container, Pod, PodSpec, ResourceRequirements } from '../../../api/types.generated.ts'
import { NO_ERRORS } from '../../../api/validate/check.ts'
import { forbidden, invalid } from '../../../api/validate/field-errors.ts'
import { MIRROR_POD_ANNOTATION } from '../../../api/well-known-names.ts'
import { jsonEquals } from '../../../std/json-value.ts'
import { getOwn } from '../../../std/own.ts'
import { qualityOfService } from './qos.ts'
import { validatePodMetadataAndSpec } from './validate.ts'

const NO_SPEC: PodSpec = { containers: [] }

type ResourceList = Readonly<Record<string, string>>

/** Static Pods and Windows Pods cannot be resized. */
function unsupportedResize({ metadata, spec = NO_SPEC }: Pod): FieldError | undefined {
  if (metadata.annotations?.[MIRROR_POD_ANNOTATION] !== undefined) return forbidden('', 'static pods cannot be resized')
  return spec.os?.name === 'windows' ? forbidden('', 'windows pods cannot be resized') : undefined
}

const isSidecar = ({ restartPolicy }: Container): boolean => restartPolicy === 'Always'

const removed = (after: ResourceList = {}, before: ResourceList = {}): boolean =>
  Object.keys(before).some((name) => getOwn(after, name) === undefined)

const validateRemovals = (
  after: ResourceRequirements = {},
  before: ResourceRequirements = {},
  path: string,
): readonly FieldError[] => [
  ...(removed(after.requests, before.requests)
    ? [forbidden(`${path}.requests`, 'resource requests cannot be removed')]
    : NO_ERRORS),
  ...(removed(after.limits, before.limits)
    ? [forbidden(`${path}.limits`, 'resource limits cannot be removed')]
    : NO_ERRORS),
]

const RESIZABLE = ['cpu', 'memory']

/** The resource list with CPU and memory reset to their old values. */
function amountsBefore(after: ResourceList | undefined, before: ResourceList | undefined): ResourceList | undefined {
  const others = Object.entries(after ?? {}).filter(([name]) => !RESIZABLE.includes(name))
  const restored = Object.entries(before ?? {}).filter(([name]) => RESIZABLE.includes(name))
  return before || others.length > 0 ? Object.fromEntries([...others, ...restored]) : undefined
}

/** Returns the container with the fields that a resize may change reset to their old values. */
function restored(after: Container, before: Container | undefined): Container {
  let resources: ResourceRequirements = withField(
    after.resources ?? {},
    'limits',
    amountsBefore(after.resources?.limits, before?.resources?.limits),
  )
  resources = withField(resources, 'requests', amountsBefore(after.resources?.requests, before?.resources?.requests))
  const { claims: _claims, ...rest } = resources
  return { ...after, resources: before?.resources?.claims ? resources : rest }
}

const ONLY_CPU_AND_MEMORY = 'only cpu and memory resources are mutable'

/** A sidecar may be restarted for a resize, but an ordinary init container may not. */
function validateInitContainerChange(
  container: Container,
  before: Container | undefined,
  path: string,
): readonly FieldError[] {
  const errors: FieldError[] = []
  if (!jsonEquals(restored(container, before), before))
    errors.push(forbidden(path, 'only cpu and memory resources for init or sidecar containers are mutable'))
  if (isSidecar(container) || jsonEquals(container, before)) return errors
  const needsRestart = 'non-sidecar init containers with a resize policy of RestartContainer cannot be resized'
  for (const { restartPolicy } of container.resizePolicy ?? [])
    if (restartPolicy === 'RestartContainer') errors.push(forbidden(path, needsRestart))
  return errors
}

function validateOtherChanges(spec: PodSpec, old: PodSpec): readonly FieldError[] {
  const containers = spec.containers.flatMap((container, index) =>
    jsonEquals(restored(container, old.containers[index]), old.containers[index])
      ? NO_ERRORS
      : [forbidden('spec', ONLY_CPU_AND_MEMORY)],
  )
  const init = (spec.initContainers ?? []).flatMap((container, index) =>
    validateInitContainerChange(container, old.initContainers?.[index], `spec.initContainers[${index}]`),
  )
  return [...containers, ...init]
}

function validateAnyChange(spec: PodSpec, old: PodSpec): readonly FieldError[] {
  const containers = spec.containers.map((container, index) => restored(container, old.containers[index]))
  return jsonEquals(
    { ...spec, containers, initContainers: old.initContainers },
    { ...old, initContainers: old.initContainers },
  )
    ? NO_ERRORS
    : [forbidden('spec', ONLY_CPU_AND_MEMORY)]
}

const CONTAINER_LISTS = ['containers', 'initContainers'] as const

/** Containers cannot be added or removed. */
const validateContainerCount = (spec: PodSpec, old: PodSpec): readonly FieldError[] =>
  CONTAINER_LISTS.filter((list) => (spec[list]?.length ?? 0) !== (old[list]?.length ?? 0)).map((list) =>
    forbidden(`spec.${list}`, `${list} may not be added or removed on resize`),
  )

const RENAMED = 'may not be renamed or reordered on resize'

/** Containers are compared by position, so names and order must match. */
function validateSameContainers(spec: PodSpec, old: PodSpec): readonly FieldError[] {
  return CONTAINER_LISTS.flatMap((list) =>
    (spec[list] ?? []).flatMap(({ name }, index) =>
      old[list]?.[index]?.name === name ? NO_ERRORS : [forbidden(`spec.${list}[${index}].name`, `${list} ${RENAMED}`)],
    ),
  )
}

function validateNoResourceRemovals(spec: PodSpec, old: PodSpec): readonly FieldError[] {
  const init = (old.initContainers ?? []).flatMap((container, index) =>
    validateRemovals(
      spec.initContainers?.[index]?.resources,
      container.resources,
      `spec.initContainers[${index}].resources`,
    ),
  )
  const containers = old.containers.flatMap((container, index) =>
    validateRemovals(spec.containers[index]?.resources, container.resources, `spec.containers[${index}].resources`),
  )
  return [...init, ...containers]
}

export function validateResize(pod: Pod, old: Pod): readonly FieldError[] {
  const unsupported = unsupportedResize(old)
  if (unsupported) return [unsupported]
  const spec = pod.spec ?? NO_SPEC
  const before = old.spec ?? NO_SPEC
  const countErrors = validateContainerCount(spec, before)
  if (countErrors.length > 0) return [...validatePodMetadataAndSpec(pod), ...countErrors]
  const nameErrors = validateSameContainers(spec, before)
  if (nameErrors.length > 0) return [...validatePodMetadataAndSpec(pod), ...nameErrors]
  const qosClass = qualityOfService(pod)
  const detail = 'Pod QOS Class may not change as a result of resizing'
  const errors = [
    ...validatePodMetadataAndSpec(pod),
    ...(qosClass === (old.status?.qosClass ?? qualityOfService(old))
      ? NO_ERRORS
      : [invalid('spec', old.status?.qosClass, detail)]),
    ...validateNoResourceRemovals(spec, before),
    ...validateOtherChanges(spec, before),
  ]
  return errors.length > 0 ? errors : validateAnyChange(spec, before)
}
