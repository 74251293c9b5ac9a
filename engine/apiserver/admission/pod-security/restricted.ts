/**
 * Checks that the restricted Pod Security Standard adds to the baseline.
 *
 * Upstream: staging/src/k8s.io/pod-security-admission/policy
 */
import { type Check, describeForbiddenCapabilities, unconfined } from './baseline.ts'
import { containersWhere, findOffenders, formatOffenders, named, plural, quoted, sorted } from './violations.ts'

/** Skips a Linux-only check for Windows Pods. */
export const onLinux =
  (check: Check): Check =>
  (pod) =>
    pod.spec?.os?.name === 'windows' ? undefined : check(pod)

export const noEscalation: Check = (pod) => {
  const offenders = containersWhere(pod, ({ allowPrivilegeEscalation }) => allowPrivilegeEscalation !== false)
  if (offenders.length === 0) return undefined
  const detail = `${named('container', offenders)} must set securityContext.allowPrivilegeEscalation=false`
  return { reason: 'allowPrivilegeEscalation != false', detail }
}

export const restrictedCapabilities: Check = (pod) => {
  const keeping = containersWhere(pod, ({ capabilities }) => !capabilities?.drop?.includes('ALL'))
  const details = [
    keeping.length > 0 ? `${named('container', keeping)} must set securityContext.capabilities.drop=["ALL"]` : '',
    describeForbiddenCapabilities(pod, ['NET_BIND_SERVICE']),
  ].filter(Boolean)
  return details.length > 0 ? { reason: 'unrestricted capabilities', detail: details.join('; ') } : undefined
}

const VOLUMES = [
  'configMap',
  'csi',
  'downwardAPI',
  'emptyDir',
  'ephemeral',
  'image',
  'persistentVolumeClaim',
  'projected',
  'secret',
]

export const restrictedVolumes: Check = ({ spec }) => {
  const bad = (spec?.volumes ?? []).flatMap(({ name, ...source }) => {
    const type = Object.keys(source)[0]
    return type === undefined || VOLUMES.includes(type) ? [] : [{ name, type }]
  })
  if (bad.length === 0) return undefined
  const types = sorted(bad.map(({ type }) => type))
  const use = bad.length === 1 ? 'uses' : 'use'
  const volumes = named(
    'volume',
    bad.map(({ name }) => name),
  )
  const detail = `${volumes} ${use} restricted volume ${plural('type', types)} ${quoted(types)}`
  return { reason: 'restricted volume types', detail }
}

/** Describes the containers that leave a required field unset when the Pod does too. */
const describeUnset = (isUnsetOnPod: boolean, containers: readonly string[], must: string): string =>
  isUnsetOnPod && containers.length > 0
    ? `pod or ${named('container', containers)} must set securityContext.${must}`
    : ''

export const nonRoot: Check = (pod) => {
  const reason = 'runAsNonRoot != true'
  const offenders = formatOffenders(findOffenders(pod, ({ runAsNonRoot }) => runAsNonRoot === false))
  if (offenders) return { reason, detail: `${offenders} must not set securityContext.runAsNonRoot=false` }
  const unset = containersWhere(pod, ({ runAsNonRoot }) => runAsNonRoot === undefined)
  const detail = describeUnset(!pod.spec?.securityContext?.runAsNonRoot, unset, 'runAsNonRoot=true')
  return detail ? { reason, detail } : undefined
}

export const notUserZero: Check = (pod) => {
  const offenders = formatOffenders(findOffenders(pod, ({ runAsUser }) => runAsUser === 0))
  return offenders ? { reason: 'runAsUser=0', detail: `${offenders} must not set runAsUser=0` } : undefined
}

export const seccomp: Check = (pod) => {
  const violation = unconfined(pod)
  if (violation) return violation
  const unset = containersWhere(pod, ({ seccompProfile }) => !seccompProfile?.type)
  const detail = describeUnset(
    !pod.spec?.securityContext?.seccompProfile?.type,
    unset,
    'seccompProfile.type to "RuntimeDefault" or "Localhost"',
  )
  return detail ? { reason: 'seccompProfile', detail } : undefined
}
