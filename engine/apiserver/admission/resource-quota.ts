/**
 * The ResourceQuota plugin. Usage is charged before the object is written, so concurrent requests cannot exceed the
 * quota. The quota controller accounts for released usage.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/admission/plugin/resourcequota
 * Left out: limitedResources.
 */
import { addAmounts, compareAmounts, isPositiveAmount } from '../../api/amounts.ts'
import { type KubeObject, keyOf } from '../../api/object.ts'
import type { Amounts } from '../../api/pod-amounts.ts'
import type { Status } from '../../api/status.ts'
import type { Container, Pod, ResourceQuota } from '../../api/types.generated.ts'
import { listObjects, put } from '../../etcd/store.ts'
import { countedBy, isMeant, podClaims, usageOf } from '../../kinds/core/resourcequota/usage.ts'
import { quantityOf, quantityText, subtractQuantities } from '../../std/quantity.ts'
import type { Millis } from '../../std/time.ts'
import { type Exchange, isDryRun, type Stage } from '../exchange.ts'
import { indexRules } from '../indexes.ts'
import { forbidden } from '../refusals.ts'

const written = (amounts: Amounts): string =>
  Object.entries(amounts)
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(([name, amount]) => `${name}=${amount}`)
    .join(',')

const only = (amounts: Amounts, names: readonly string[]): Amounts =>
  Object.fromEntries(names.flatMap((name) => (amounts[name] === undefined ? [] : [[name, amounts[name]]])))

const MUST_BE_SAID = ['cpu', 'memory', 'requests.cpu', 'requests.memory', 'limits.cpu', 'limits.memory']

const saidBy = ({ resources }: Container): Amounts =>
  podClaims((resources?.requests ?? {}) as Amounts, (resources?.limits ?? {}) as Amounts)

function unsaid({ spec }: Pod, names: readonly string[]): string | undefined {
  if (spec?.resources) return undefined
  const containers = [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])]
  const missing = names
    .filter((name) => MUST_BE_SAID.includes(name))
    .sort()
    .map((name) => [
      name,
      containers
        .filter((one) => saidBy(one)[name] === undefined)
        .map((one) => one.name)
        .sort(),
    ])
    .filter(([, without]) => without!.length > 0)
  return missing.length > 0
    ? `must specify ${missing.map(([name, without]) => `${name} for: ${(without as string[]).join(',')}`).join('; ')}`
    : undefined
}

function more(after: Amounts, before: Amounts): Amounts {
  const difference = Object.entries(after).map(([name, amount]) => {
    const old = before[name]
    return [name, old === undefined ? amount : quantityText(subtractQuantities(quantityOf(amount), quantityOf(old)))]
  })
  return Object.fromEntries(difference.filter(([, amount]) => isPositiveAmount(amount!)))
}

function wantedBy({ resource, object, old }: Exchange, quota: ResourceQuota, now: Millis): Amounts {
  const usage = usageOf(resource.name, object!, now)
  return more(usage, old && isMeant(quota, resource.name, old) ? usageOf(resource.name, old, now) : {})
}

interface Claim {
  readonly quota: ResourceQuota
  /** The quota's resource names that apply to this kind. */
  readonly names: readonly string[]
  readonly hard: Amounts
  readonly used: Amounts
}

/** Returns the match, undefined if the quota does not apply, or an error message. */
function claimOf({ resource, object }: Exchange, quota: ResourceQuota): Claim | string | undefined {
  const { hard = {}, used = {} } = (quota.status ?? {}) as { readonly hard?: Amounts; readonly used?: Amounts }
  const names = Object.keys(hard).filter((name) => countedBy(name) === resource.name)
  if (names.length === 0 || !isMeant(quota, resource.name, object!)) return undefined
  const { name } = quota.metadata
  const silent = resource.name === 'pods' ? unsaid(object as Pod, names) : undefined
  if (silent) return `failed quota: ${name}: ${silent}`
  return names.some((one) => used[one] === undefined)
    ? `status unknown for quota: ${name}, resources: ${[...names].sort().join(',')}`
    : { quota, names, hard, used }
}

/** Returns the charged quota, the same quota if usage does not grow, or an error message. */
function charge(exchange: Exchange, { quota, names, hard, used }: Claim, now: Millis): ResourceQuota | string {
  const wanted = only(wantedBy(exchange, quota, now), names)
  const after = Object.fromEntries(Object.entries(wanted).map(([one, amount]) => [one, addAmounts(used[one]!, amount)]))
  const over = Object.keys(after).filter((one) => compareAmounts(after[one]!, hard[one]!) > 0)
  if (over.length > 0)
    return `exceeded quota: ${quota.metadata.name}, requested: ${written(only(wanted, over))}, used: ${written(only(used, over))}, limited: ${written(only(hard, over))}`
  return Object.keys(after).length === 0
    ? quota
    : { ...quota, status: { ...quota.status, used: { ...used, ...after } } }
}

const refused = ({ resource, object }: Exchange, why: string): Status => forbidden(resource, object!.metadata.name, why)

export const chargeQuotas: Stage = (exchange, _server, at) => {
  const { namespace } = exchange.request
  if (!exchange.resource.namespaced || namespace === undefined) return exchange
  let { store } = exchange
  const quotas = listObjects(store, 'resourcequotas', namespace)
  // Check the constraints of every quota before charging any.
  const claims: Claim[] = []
  for (const quota of quotas) {
    const claim = claimOf(exchange, quota)
    if (typeof claim === 'string') return refused(exchange, claim)
    if (claim) claims.push(claim)
  }
  for (const claim of claims) {
    const { quota } = claim
    const charged = charge(exchange, claim, at.now)
    if (typeof charged === 'string') return refused(exchange, charged)
    if (charged === quota || isDryRun(exchange)) continue
    store = put(store, indexRules, 'resourcequotas', keyOf(quota as KubeObject), charged as KubeObject)[0]
  }
  return store === exchange.store ? exchange : { ...exchange, store }
}
