/**
 * Validation of special Pod annotations: mirror Pod, deletion cost, and the deprecated seccomp and AppArmor
 * annotations.
 *
 * Upstream: pkg/apis/core/validation/validation.go (ValidatePodSpecificAnnotations,
 * validateSeccompAnnotationsAndFields)
 * Left out: the obsolete tolerations annotation.
 */

import type { FieldError } from '../../../api/field-error.ts'
import type { PodSpec, SeccompProfile } from '../../../api/types.generated.ts'
import { NO_ERRORS } from '../../../api/validate/check.ts'
import { forbidden, invalid } from '../../../api/validate/field-errors.ts'
import { localPath } from '../../../api/validate/paths.ts'
import { DELETION_COST_ANNOTATION, MIRROR_POD_ANNOTATION } from '../../../api/well-known-names.ts'
import { goQuote } from '../../../std/go-text.ts'
import { getOwn } from '../../../std/own.ts'
import { APP_ARMOR } from './app-armor.ts'
import { type Visit, visitContainers } from './visit-containers.ts'

type Annotations = Readonly<Record<string, string>>

export const SECCOMP_POD = 'seccomp.security.alpha.kubernetes.io/pod'
export const SECCOMP_CONTAINER = 'container.seccomp.security.alpha.kubernetes.io/'

function validateDeletionCost(annotations: Annotations, path: string): readonly FieldError[] {
  const cost = annotations[DELETION_COST_ANNOTATION]
  if (cost === undefined || (/^(0|-?[1-9]\d*)$/.test(cost) && Math.abs(Number(cost)) <= 2 ** 31 - 1)) return NO_ERRORS
  return [invalid(`${path}[${DELETION_COST_ANNOTATION}]`, cost, 'must be a 32bit integer')]
}

function validateSeccompValue(profile: string, path: string): readonly FieldError[] {
  if (['runtime/default', 'docker/default', 'unconfined'].includes(profile)) return NO_ERRORS
  if (profile.startsWith('localhost/')) return localPath(profile.slice('localhost/'.length), path)
  return [invalid(path, profile, 'must be a valid seccomp profile')]
}

const validateSeccomp = (annotations: Annotations, path: string): readonly FieldError[] =>
  Object.keys(annotations)
    .filter((key) => key === SECCOMP_POD || key.startsWith(SECCOMP_CONTAINER))
    .sort((a, b) => Number(b === SECCOMP_POD) - Number(a === SECCOMP_POD))
    .flatMap((key) => validateSeccompValue(annotations[key]!, `${path}.${key}`))

const hasContainer = (spec: PodSpec, name: string): boolean =>
  [...(spec.initContainers ?? []), ...(spec.containers ?? []), ...(spec.ephemeralContainers ?? [])].some(
    (container) => container.name === name,
  )

const isAppArmor = (profile: string): boolean =>
  profile === '' || profile === 'runtime/default' || profile === 'unconfined' || profile.startsWith('localhost/')

const validateAppArmor = (annotations: Annotations, spec: PodSpec, path: string): readonly FieldError[] =>
  Object.keys(annotations)
    .filter((key) => key.startsWith(APP_ARMOR))
    .flatMap((key) => {
      const name = key.slice(APP_ARMOR.length)
      const profile = annotations[key]!
      return [
        ...(hasContainer(spec, name) ? NO_ERRORS : [invalid(`${path}[${key}]`, name, 'container not found')]),
        ...(isAppArmor(profile)
          ? NO_ERRORS
          : [invalid(`${path}[${key}]`, profile, `invalid AppArmor profile name: ${goQuote(profile)}`)]),
      ]
    })

export function validatePodAnnotations(annotations: Annotations, spec: PodSpec, path: string): readonly FieldError[] {
  const mirror = annotations[MIRROR_POD_ANNOTATION]
  const lacksNodeName = mirror !== undefined && !spec.nodeName
  return [
    ...(lacksNodeName
      ? [invalid(`${path}[${MIRROR_POD_ANNOTATION}]`, mirror, 'must set spec.nodeName if mirror pod annotation is set')]
      : NO_ERRORS),
    ...validateDeletionCost(annotations, path),
    ...validateSeccomp(annotations, path),
    ...validateAppArmor(annotations, spec, path),
  ]
}

interface Profile {
  readonly type?: string
  readonly localhostProfile?: string
}

/** The annotation values for each profile type. */
const ANNOTATION_VALUES: Readonly<Record<string, readonly string[]>> = {
  Unconfined: ['unconfined'],
  RuntimeDefault: ['runtime/default', 'docker/default'],
}

function validateAnnotationMatchesProfile(
  annotation: string,
  profile: Profile,
  path: string,
  feature: string,
): readonly FieldError[] {
  const { type = '', localhostProfile } = profile
  const wrongType = forbidden(`${path}.type`, `${feature} type in annotation and field must match`)
  if (type !== 'Localhost') {
    return (getOwn(ANNOTATION_VALUES, type)?.includes(annotation) ?? true) ? NO_ERRORS : [wrongType]
  }
  if (!annotation.startsWith('localhost/')) return [wrongType]
  return annotation.slice('localhost/'.length) === localhostProfile
    ? NO_ERRORS
    : [forbidden(`${path}.localhostProfile`, `${feature} profile in annotation and field must match`)]
}

const validateMatchIfBothSet = (
  annotations: Annotations,
  key: string,
  profile: Profile | undefined,
  path: string,
  feature: string,
) =>
  profile && getOwn(annotations, key) !== undefined
    ? validateAnnotationMatchesProfile(annotations[key]!, profile, path, feature)
    : NO_ERRORS

/** If both an annotation and a field are set, they must match. */
export function validateAnnotationsMatchFields(
  annotations: Annotations | undefined,
  spec: PodSpec,
  path: string,
): readonly FieldError[] {
  if (!annotations) return NO_ERRORS
  const context = spec.securityContext
  const ofPod: SeccompProfile | undefined = context?.seccompProfile
  const seccompOf: Visit = ({ name, securityContext }, childPath) =>
    validateMatchIfBothSet(
      annotations,
      SECCOMP_CONTAINER + name,
      securityContext?.seccompProfile,
      `${childPath}.securityContext.seccompProfile`,
      'seccomp',
    )
  const appArmorOf: Visit = ({ name, securityContext }, childPath) =>
    validateMatchIfBothSet(
      annotations,
      APP_ARMOR + name,
      securityContext?.appArmorProfile ?? context?.appArmorProfile,
      `${childPath}.securityContext.appArmorProfile`,
      'apparmor',
    )
  return [
    ...validateMatchIfBothSet(annotations, SECCOMP_POD, ofPod, `${path}.securityContext.seccompProfile`, 'seccomp'),
    ...visitContainers(spec, path, seccompOf),
    ...(spec.os?.name === 'windows' ? NO_ERRORS : visitContainers(spec, path, appArmorOf)),
  ]
}
