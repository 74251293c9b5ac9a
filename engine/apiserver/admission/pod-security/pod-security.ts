/**
 * Pod Security admission, configured by namespace labels. It enforces on Pods, warns on Pod templates, and warns about
 * existing Pods when a namespace becomes stricter.
 *
 * Upstream: staging/src/k8s.io/pod-security-admission/admission/admission.go
 * Left out: exemptions, audit annotations.
 */
import type { Labels } from '../../../api/selector.ts'
import type { Namespace, Pod } from '../../../api/types.generated.ts'
import { getObject, listObjects } from '../../../etcd/store.ts'
import { withAppArmor } from '../../../kinds/core/pod/app-armor.ts'
import { type Exchange, type Stage, warned } from '../../exchange.ts'
import { forbidden } from '../../refusals.ts'
import { type Policy, violationsOf } from './standards.ts'
import type { PodLike, Violation } from './wording.ts'

const LABEL = 'pod-security.kubernetes.io/'

type Mode = 'enforce' | 'warn'

function policyOf(labels: Labels, mode: Mode): Policy {
  const level = labels[LABEL + mode]
  if (level === undefined && mode === 'warn') return policyOf(labels, 'enforce')
  return { level: level ?? 'privileged', version: labels[`${LABEL}${mode}-version`] ?? 'latest' }
}

const nameOf = ({ level, version }: Policy): string => `"${level}:${version}"`

const atLength = (violations: readonly Violation[]): string =>
  violations.map(({ reason, detail }) => `${reason} (${detail})`).join(', ')

const labelsAround = ({ store, object }: Exchange): Labels =>
  getObject(store, 'namespaces', object!.metadata.namespace ?? '')?.metadata.labels ?? {}

function warnedOf(exchange: Exchange, labels: Labels, pod: PodLike): Exchange {
  const policy = policyOf(labels, 'warn')
  const violations = violationsOf(policy, pod)
  if (violations.length === 0) return exchange
  return warned(exchange, [`would violate PodSecurity ${nameOf(policy)}: ${atLength(violations)}`])
}

/** An update is checked only if it adds ephemeral containers. */
const isOfConcern = ({ old, object }: Exchange): boolean => {
  const count = (pod: Pod): number => pod.spec?.ephemeralContainers?.length ?? 0
  return !old || count(old as Pod) !== count(object as Pod)
}

const securePod: Stage = (exchange) => {
  if (!isOfConcern(exchange)) return exchange
  const pod = withAppArmor(exchange.object as Pod)
  const labels = labelsAround(exchange)
  const policy = policyOf(labels, 'enforce')
  const violations = violationsOf(policy, pod)
  if (violations.length === 0) return warnedOf(exchange, labels, pod)
  const why = `violates PodSecurity ${nameOf(policy)}: ${atLength(violations)}`
  return forbidden(exchange.resource, pod.metadata.name, why)
}

interface Templated {
  readonly template?: PodLike
  readonly spec?: {
    readonly template?: PodLike
    readonly jobTemplate?: { readonly spec?: { readonly template?: PodLike } }
  }
}

const secureTemplate: Stage = (exchange) => {
  const { template, spec } = exchange.object as Templated
  const pod = template ?? spec?.template ?? spec?.jobTemplate?.spec?.template
  return pod ? warnedOf(exchange, labelsAround(exchange), pod) : exchange
}

const LEVELS = ['privileged', 'baseline', 'restricted']

/** Whether existing Pods might violate the new policy. */
const isStricter = (now: Policy, before: Policy): boolean =>
  now.level !== 'privileged' &&
  (now.version !== before.version || LEVELS.indexOf(now.level) > LEVELS.indexOf(before.level))

const andOthers = (count: number): string =>
  count === 0 ? '' : ` (and ${count} other ${count === 1 ? 'pod' : 'pods'})`

/** Groups Pods that have the same violations into one warning. */
function complaints(policy: Policy, pods: readonly Pod[]): readonly string[] {
  const byReason = new Map<string, string[]>()
  for (const pod of pods) {
    const reasons = violationsOf(policy, pod).map(({ reason }) => reason)
    const said = reasons.join(', ')
    if (said) byReason.set(said, [...(byReason.get(said) ?? []), pod.metadata.name])
  }
  return [...byReason].map(([said, names]) => `${names.sort()[0]}${andOthers(names.length - 1)}: ${said}`).sort()
}

const secureNamespace: Stage = (exchange) => {
  const { name, labels = {} } = (exchange.object as Namespace).metadata
  const policy = policyOf(labels, 'enforce')
  if (!isStricter(policy, policyOf(exchange.old?.metadata.labels ?? {}, 'enforce'))) return exchange
  const said = complaints(policy, listObjects(exchange.store, 'pods', name) as readonly Pod[])
  if (said.length === 0) return exchange
  const head = `existing pods in namespace "${name}" violate the new PodSecurity enforce level ${nameOf(policy)}`
  return warned(exchange, [head, ...said])
}

const BY_RESOURCE: Readonly<Record<string, Stage>> = {
  pods: securePod,
  namespaces: secureNamespace,
  podtemplates: secureTemplate,
  replicationcontrollers: secureTemplate,
  'replicasets.apps': secureTemplate,
  'deployments.apps': secureTemplate,
  'statefulsets.apps': secureTemplate,
  'daemonsets.apps': secureTemplate,
  'jobs.batch': secureTemplate,
  'cronjobs.batch': secureTemplate,
}

export const secure: Stage = (exchange, server, at) =>
  BY_RESOURCE[exchange.resource.name]?.(exchange, server, at) ?? exchange
