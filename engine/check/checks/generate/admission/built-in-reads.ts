/** Says what the built-in admission plugins read, as CEL, so that one analysis serves them and the policies. It is never evaluated. */
import { enforcedPodSecurity } from '../../../../apiserver/admission/pod-security/pod-security.ts'
import type { Policy } from '../../../../apiserver/admission/pod-security/standards.ts'
import type { RequestContext } from '../../../../apiserver/request-context.ts'
import { getObject, listObjects } from '../../../../etcd/store.ts'
import { jsonListAt, jsonMapAt } from '../../../../std/json-value.ts'

const CONTAINERS = '(object.spec.containers + object.spec.initContainers + object.spec.ephemeralContainers)'

const POD_SECURITY = [
  `([object.spec] + ${CONTAINERS}).map(owner, owner.securityContext).all(s, [
    s.runAsNonRoot, s.seccompProfile.type, s.allowPrivilegeEscalation, 'ALL' in s.capabilities.drop, s.capabilities.add,
    s.privileged, s.runAsUser, s.procMount, s.appArmorProfile.type, s.seLinuxOptions.type, s.sysctls[0].name])`,
  `${CONTAINERS}.all(c, [c.ports[0].hostPort, c.livenessProbe.tcpSocket.host])`,
  '[object.spec].all(s, [s.hostNetwork, s.hostPID, s.hostIPC, s.volumes[0].hostPath, s.volumes[0].nfs])',
]

export const podSecurityOf = ({ store, request, resource }: RequestContext): Policy =>
  enforcedPodSecurity(
    (resource.name === 'pods' && getObject(store, 'namespaces', request.namespace!)?.metadata.labels) || {},
  )

const isRestricted = (ctx: RequestContext): boolean => podSecurityOf(ctx).level === 'restricted'

const hasQuota = ({ store, request, resource }: RequestContext): boolean =>
  resource.namespaced && listObjects(store, 'resourcequotas', request.namespace).length > 0

/** What decides whether a quota counts a Pod, a Service or a claim. */
const QUOTA_SCOPES = '[object.spec].all(s, [s.activeDeadlineSeconds, s.priorityClassName, s.type, s.storageClassName])'

/** The bounds of LimitRanges and ResourceQuotas. */
function resourceBounds({ store, request: { namespace }, resource }: RequestContext): readonly string[] {
  if (resource.name !== 'pods' && resource.name !== 'persistentvolumeclaims') return []
  const ranges = listObjects(store, 'limitranges', namespace)
    .flatMap((range) => jsonListAt(range, 'spec', 'limits'))
    .flatMap((limit) => ['min', 'max', 'default'].map((bound) => jsonMapAt(limit, bound)))
  const quotas = listObjects(store, 'resourcequotas', namespace).map((quota) => jsonMapAt(quota, 'spec', 'hard'))
  const owners = resource.name === 'pods' ? CONTAINERS : '[object.spec]'
  return [...ranges, ...quotas].flatMap(Object.entries).map(([name, amount]) => {
    const key = JSON.stringify(name.replace(/^(requests|limits)\./, ''))
    return `${owners}.all(c, ${JSON.stringify(amount)} in [c.resources.limits[${key}], c.resources.requests[${key}]])`
  })
}

export const builtInReads = (ctx: RequestContext): readonly string[] => [
  ...(podSecurityOf(ctx).level === 'privileged' ? [] : POD_SECURITY),
  ...resourceBounds(ctx),
  ...(hasQuota(ctx) ? [QUOTA_SCOPES] : []),
]

/**
 * By design, these fields of a Pod's spec turn off a built-in check of other fields. For example, root in a user namespace is harmless. They
 * would break nearly every claim about those other fields, although the plugin has no setting that removes the exemption.
 */
const OPT_OUTS = [
  { name: 'hostUsers', applies: isRestricted, relaxes: ['runAsUser', 'runAsNonRoot'] },
  { name: 'os', applies: isRestricted, relaxes: ['allowPrivilegeEscalation', 'capabilities', 'seccompProfile'] },
  { name: 'resources', applies: hasQuota, relaxes: ['limits', 'requests'] },
]

/** The fields of a Pod's spec that turn off a check of one of the named fields. */
export function optOutsFrom(ctx: RequestContext, fieldNames: readonly string[]): readonly string[] {
  if (ctx.resource.name !== 'pods') return []
  const relevant = OPT_OUTS.filter(
    ({ applies, relaxes }) => applies(ctx) && relaxes.some((one) => fieldNames.includes(one)),
  )
  return relevant.map(({ name }) => name)
}

/** The fields whose value must name an existing object, or else admission fails. */
export const REFERENCE_FIELDS: ReadonlyMap<string, string> = new Map([
  ['serviceAccountName', 'serviceaccounts'],
  ['priorityClassName', 'priorityclasses.scheduling.k8s.io'],
  ['runtimeClassName', 'runtimeclasses.node.k8s.io'],
])
