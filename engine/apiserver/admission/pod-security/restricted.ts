/**
 * Checks that the restricted Pod Security Standard adds to the baseline.
 *
 * Upstream: staging/src/k8s.io/pod-security-admission/policy
 */
import { addedBeyond, type Check, unconfined } from './baseline.ts'
import { containersWhere, culprits, named, plural, quoted, sorted, whoIs } from './wording.ts'

/** Skips a Linux-only check for Windows Pods. */
export const onLinux =
  (check: Check): Check =>
  (pod) =>
    pod.spec?.os?.name === 'windows' ? undefined : check(pod)

export const noEscalation: Check = (pod) => {
  const who = containersWhere(pod, ({ allowPrivilegeEscalation }) => allowPrivilegeEscalation !== false)
  if (who.length === 0) return undefined
  const detail = `${named('container', who)} must set securityContext.allowPrivilegeEscalation=false`
  return { reason: 'allowPrivilegeEscalation != false', detail }
}

export const fewCapabilities: Check = (pod) => {
  const keeping = containersWhere(pod, ({ capabilities }) => !capabilities?.drop?.includes('ALL'))
  const details = [
    keeping.length > 0 ? `${named('container', keeping)} must set securityContext.capabilities.drop=["ALL"]` : '',
    addedBeyond(pod, ['NET_BIND_SERVICE']),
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
const silent = (isOpen: boolean, containers: readonly string[], must: string): string =>
  isOpen && containers.length > 0 ? `pod or ${named('container', containers)} must set securityContext.${must}` : ''

export const nonRoot: Check = (pod) => {
  const reason = 'runAsNonRoot != true'
  const who = whoIs(culprits(pod, ({ runAsNonRoot }) => runAsNonRoot === false))
  if (who) return { reason, detail: `${who} must not set securityContext.runAsNonRoot=false` }
  const open = containersWhere(pod, ({ runAsNonRoot }) => runAsNonRoot === undefined)
  const detail = silent(!pod.spec?.securityContext?.runAsNonRoot, open, 'runAsNonRoot=true')
  return detail ? { reason, detail } : undefined
}

export const notUserZero: Check = (pod) => {
  const who = whoIs(culprits(pod, ({ runAsUser }) => runAsUser === 0))
  return who ? { reason: 'runAsUser=0', detail: `${who} must not set runAsUser=0` } : undefined
}

export const seccomp: Check = (pod) => {
  const refused = unconfined(pod)
  if (refused) return refused
  const open = containersWhere(pod, ({ seccompProfile }) => !seccompProfile?.type)
  const detail = silent(
    !pod.spec?.securityContext?.seccompProfile?.type,
    open,
    'seccompProfile.type to "RuntimeDefault" or "Localhost"',
  )
  return detail ? { reason: 'seccompProfile', detail } : undefined
}
