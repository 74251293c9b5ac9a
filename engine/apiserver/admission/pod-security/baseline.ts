/**
 * Checks of the baseline Pod Security Standard, which prevents known privilege escalations.
 *
 * Upstream: staging/src/k8s.io/pod-security-admission/policy
 * Left out: seccomp annotations from before v1.19.
 */
import type { Container } from '../../../api/types.generated.ts'
import { APP_ARMOR } from '../../../kinds/core/pod/app-armor.ts'
import {
  containersOf,
  containersWhere,
  findOffenders,
  formatOffenders,
  named,
  type PodLike,
  plural,
  quoted,
  sorted,
  type Violation,
} from './violations.ts'

export type Check = (pod: PodLike) => Violation | undefined

const violation = (reason: string, detail: string): Violation | undefined => (detail ? { reason, detail } : undefined)

const PROFILES = ['', 'RuntimeDefault', 'Localhost']

const isForbiddenAnnotation = ([name, value]: readonly [string, string]): boolean =>
  name.startsWith(APP_ARMOR) && value !== '' && value !== 'runtime/default' && !value.startsWith('localhost/')

export const appArmorProfile: Check = (pod) => {
  const values: string[] = []
  const offenders = formatOffenders(
    findOffenders(pod, ({ appArmorProfile: { type = '' } = {} }) => {
      if (PROFILES.includes(type)) return false
      values.push(type)
      return true
    }),
  )
  const annotations = Object.entries(pod.metadata?.annotations ?? {}).filter(isForbiddenAnnotation)
  const annotated = annotations.length > 0 ? [plural('annotation', annotations)] : []
  const setters = [offenders, ...annotated].filter(Boolean).join(' and ')
  if (!setters) return undefined
  const all = sorted([...values, ...annotations.map(([name, value]) => `${name}="${value}"`)])
  const reason = plural('forbidden AppArmor profile', all)
  return violation(reason, `${setters} must not set AppArmor profile type to ${quoted(all)}`)
}

const DEFAULT_CAPABILITIES =
  'AUDIT_WRITE CHOWN DAC_OVERRIDE FOWNER FSETID KILL MKNOD NET_BIND_SERVICE SETFCAP SETGID SETPCAP SETUID SYS_CHROOT'.split(
    ' ',
  )

/** Describes the containers that add forbidden capabilities. */
export function describeForbiddenCapabilities(pod: PodLike, allowed: readonly string[]): string {
  const added: string[] = []
  const offenders = containersWhere(pod, ({ capabilities }) => {
    const disallowed = (capabilities?.add ?? []).filter((item) => !allowed.includes(item))
    added.push(...disallowed)
    return disallowed.length > 0
  })
  if (offenders.length === 0) return ''
  return `${named('container', offenders)} must not include ${quoted(sorted(added))} in securityContext.capabilities.add`
}

export const defaultCapabilities: Check = (pod) =>
  violation('non-default capabilities', describeForbiddenCapabilities(pod, DEFAULT_CAPABILITIES))

const HOST_NAMESPACES = ['hostNetwork', 'hostPID', 'hostIPC'] as const

export const hostNamespaces: Check = ({ spec }) => {
  const shared = HOST_NAMESPACES.filter((name) => spec?.[name])
  return violation('host namespaces', shared.map((name) => `${name}=true`).join(', '))
}

export const hostPathVolumes: Check = ({ spec }) => {
  const volumes = (spec?.volumes ?? []).filter(({ hostPath }) => hostPath).map(({ name }) => name)
  return volumes.length > 0 ? violation('hostPath volumes', named('volume', volumes)) : undefined
}

/** Formats a detail such as `container "c" uses hostPort 80`. */
function describeUse(
  pod: PodLike,
  subject: string,
  usedBy: (item: Container) => readonly string[],
  quote = quoted,
): string {
  const found = containersOf(pod).filter((item) => usedBy(item).length > 0)
  if (found.length === 0) return ''
  const all = sorted(found.flatMap(usedBy))
  const names = found.map(({ name }) => name)
  return `${named('container', names)} ${found.length === 1 ? 'uses' : 'use'} ${plural(subject, all)} ${quote(all)}`
}

const plain = (texts: readonly string[]): string => texts.join(', ')

export const hostPorts: Check = (pod) =>
  violation(
    'hostPort',
    describeUse(
      pod,
      'hostPort',
      ({ ports = [] }) => ports.flatMap(({ hostPort }) => (hostPort ? [`${hostPort}`] : [])),
      plain,
    ),
  )

/** The hosts that a container's probes and lifecycle hooks make the kubelet connect to. */
function probeHostsOf({ livenessProbe, readinessProbe, startupProbe, lifecycle }: Container): readonly string[] {
  const handlers = [livenessProbe, readinessProbe, startupProbe, lifecycle?.postStart, lifecycle?.preStop]
  return handlers
    .flatMap((item) => [item?.httpGet?.host, item?.tcpSocket?.host])
    .filter((host) => host !== undefined && host !== '') as string[]
}

export const hostProbes: Check = (pod) =>
  violation('probe or lifecycle host', describeUse(pod, 'probe or lifecycle host', probeHostsOf))

const containersMustNotSet = (offenders: readonly string[], description: string): string =>
  offenders.length === 0 ? '' : `${named('container', offenders)} must not set securityContext.${description}`

export const privileged: Check = (pod) =>
  violation(
    'privileged',
    containersMustNotSet(
      containersWhere(pod, (context) => context.privileged === true),
      'privileged=true',
    ),
  )

export const procMount: Check = (pod) => {
  const isUnmasked = ({ procMount: mount = 'Default' }: { readonly procMount?: string }) => mount !== 'Default'
  const values = containersOf(pod).flatMap(({ securityContext = {} }) =>
    isUnmasked(securityContext) ? [securityContext.procMount!] : [],
  )
  return violation(
    'procMount',
    containersMustNotSet(containersWhere(pod, isUnmasked), `procMount to ${quoted(sorted(values))}`),
  )
}

/** Skips a check for Pods in a user namespace, whose root is unprivileged on the node. */
export const unlessUserNamespace =
  (check: Check): Check =>
  (pod) =>
    pod.spec?.hostUsers === false ? undefined : check(pod)

export const seLinuxOptions =
  (...types: readonly string[]): Check =>
  (pod) => {
    const bad: string[] = []
    const more = new Set<string>()
    const offenders = findOffenders(pod, ({ seLinuxOptions: { type = '', user, role } = {} }) => {
      const wrongType = type !== '' && !types.includes(type)
      if (wrongType) bad.push(type)
      if (user) more.add('user')
      if (role) more.add('role')
      return wrongType || Boolean(user) || Boolean(role)
    })
    if (!formatOffenders(offenders)) return undefined
    const details = [
      ...(bad.length > 0 ? [named('type', sorted(bad))] : []),
      ...['user', 'role'].filter((field) => more.has(field)).map((field) => `${field} may not be set`),
    ]
    return violation(
      'seLinuxOptions',
      `${formatOffenders(offenders)} set forbidden securityContext.seLinuxOptions: ${details.join('; ')}`,
    )
  }

/** Rejects explicitly unconfined seccomp profiles. */
export const unconfined: Check = (pod) => {
  const values: string[] = []
  const offenders = formatOffenders(
    findOffenders(pod, ({ seccompProfile: { type } = {} }) => {
      if (type === undefined || PROFILES.includes(type)) return false
      values.push(type)
      return true
    }),
  )
  if (!offenders) return undefined
  return violation(
    'seccompProfile',
    `${offenders} must not set securityContext.seccompProfile.type to ${quoted(sorted(values))}`,
  )
}

export const sysctls =
  (allowed: readonly string[]): Check =>
  ({ spec }) => {
    const set = (spec?.securityContext?.sysctls ?? []).map(({ name }) => name)
    return violation('forbidden sysctls', set.filter((name) => !allowed.includes(name)).join(', '))
  }

export const hostProcess: Check = (pod) => {
  const offenders = formatOffenders(findOffenders(pod, ({ windowsOptions }) => windowsOptions?.hostProcess === true))
  return violation(
    'hostProcess',
    offenders && `${offenders} must not set securityContext.windowsOptions.hostProcess=true`,
  )
}
