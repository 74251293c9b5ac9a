/**
 * The LimitRanger plugin applies a LimitRange's default requests and limits and enforces its minimum, maximum and
 * ratio.
 *
 * Upstream: plugin/pkg/admission/limitranger
 */
import { compareAmounts, isZeroAmount } from '../../api/amounts.ts'
import type { KubeObject } from '../../api/object.ts'
import { type Amounts, wholePodAmounts } from '../../api/pod-amounts.ts'
import type { Container, LimitRange, LimitRangeItem, PersistentVolumeClaim, Pod } from '../../api/types.generated.ts'
import { listObjects } from '../../etcd/store.ts'
import { withWhole } from '../../kinds/core/pod/defaults.ts'
import { milliValueOfQuantity, quantityOf } from '../../std/quantity.ts'
import type { Exchange, Stage } from '../exchange.ts'
import { forbidden } from '../refusals.ts'

const rangesFor = ({ store, request }: Exchange): readonly LimitRange[] =>
  listObjects(store, 'limitranges', request.namespace)

const itemsOf = ({ spec }: LimitRange, type: string): readonly LimitRangeItem[] =>
  (spec?.limits ?? []).filter((item) => item.type === type)

interface Defaults {
  readonly requests: Amounts
  readonly limits: Amounts
}

/** The last item wins. */
const defaultsOf = (range: LimitRange): Defaults => ({
  requests: Object.assign({}, ...itemsOf(range, 'Container').map(({ defaultRequest }) => defaultRequest)),
  limits: Object.assign({}, ...itemsOf(range, 'Container').map((item) => item.default)),
})

interface Filled {
  readonly container: Container
  /** What was set, for the annotation. */
  readonly said: readonly string[]
}

const missing = (defaults: Amounts, given: Amounts): readonly string[] =>
  Object.keys(defaults)
    .filter((name) => given[name] === undefined)
    .sort()

const unlessEmpty = (name: string, amounts: Amounts) => (Object.keys(amounts).length > 0 ? { [name]: amounts } : {})

function filled(container: Container, { requests, limits }: Defaults, kind: string): Filled {
  const [asked, most] = [
    (container.resources?.requests ?? {}) as Amounts,
    (container.resources?.limits ?? {}) as Amounts,
  ]
  const [noRequest, noLimit] = [missing(requests, asked), missing(limits, most)]
  if (noRequest.length + noLimit.length === 0) return { container, said: [] }
  const resources = {
    ...container.resources,
    ...unlessEmpty('limits', { ...limits, ...most }),
    ...unlessEmpty('requests', { ...requests, ...asked }),
  }
  const say = (names: readonly string[], what: string) =>
    names.length > 0 ? [`${names.join(', ')} ${what} for ${kind} ${container.name}`] : []
  return { container: { ...container, resources }, said: [...say(noRequest, 'request'), ...say(noLimit, 'limit')] }
}

const ANNOTATION = 'kubernetes.io/limit-ranger'

export function withDefaults(pod: Pod, range: LimitRange): Pod {
  const defaults = defaultsOf(range)
  const containers = (pod.spec?.containers ?? []).map((one) => filled(one, defaults, 'container'))
  const initContainers = (pod.spec?.initContainers ?? []).map((one) => filled(one, defaults, 'init container'))
  const said = [...containers, ...initContainers].flatMap((one) => one.said)
  if (said.length === 0) return pod
  const annotations = { ...pod.metadata.annotations, [ANNOTATION]: `LimitRanger plugin set: ${said.join('; ')}` }
  const spec = withWhole({
    ...pod.spec!,
    containers: containers.map(({ container }) => container),
    ...(initContainers.length > 0 && { initContainers: initContainers.map(({ container }) => container) }),
  })
  return { ...pod, metadata: { ...pod.metadata, annotations }, spec }
}

export const fillInLimits: Stage = (exchange) => {
  const pod = exchange.object as Pod
  const after = rangesFor(exchange).reduce(withDefaults, pod)
  return after === pod ? exchange : { ...exchange, object: after as KubeObject }
}

interface Claim {
  readonly type: string
  readonly requests: Amounts
  readonly limits: Amounts
}

type Rule = (name: string, bound: string, claim: Claim) => string | undefined

const tooLittle: Rule = (name, bound, { type, requests, limits }) => {
  const [request, limit] = [requests[name], limits[name]]
  const says = `minimum ${name} usage per ${type} is ${bound}`
  if (request === undefined) return `${says}.  No request is specified`
  if (compareAmounts(request, bound) < 0) return `${says}, but request is ${request}`
  return limit !== undefined && compareAmounts(limit, bound) < 0 ? `${says}, but limit is ${limit}` : undefined
}

const tooMuch: Rule = (name, bound, { type, requests, limits }) => {
  const [request, limit] = [requests[name], limits[name]]
  const says = `maximum ${name} usage per ${type} is ${bound}`
  if (limit === undefined) return `${says}.  No limit is specified`
  if (compareAmounts(limit, bound) > 0) return `${says}, but limit is ${limit}`
  return request !== undefined && compareAmounts(request, bound) > 0 ? `${says}, but request is ${request}` : undefined
}

/** A PVC has no limit, so the maximum applies to its request. */
const claimTooMuch: Rule = (name, bound, { type, requests }) => {
  const request = requests[name]
  const says = `maximum ${name} usage per ${type} is ${bound}`
  if (request === undefined) return `${says}.  No request is specified`
  return compareAmounts(request, bound) > 0 ? `${says}, but request is ${request}` : undefined
}

const inThousandths = (amount: string): number => milliValueOfQuantity(quantityOf(amount))

const tooFarApart: Rule = (name, bound, { type, requests, limits }) => {
  const [request, limit] = [requests[name], limits[name]]
  const says = `${name} max limit to request ratio per ${type} is ${bound}, but`
  if (request === undefined || isZeroAmount(request)) return `${says} no request is specified or request is 0`
  if (limit === undefined || isZeroAmount(limit)) return `${says} no limit is specified or limit is 0`
  const ratio = inThousandths(limit) / inThousandths(request)
  return ratio * 1000 > inThousandths(bound) ? `${says} provided ratio is ${ratio.toFixed(6)}` : undefined
}

const broken = (rule: Rule, bounds: unknown, claim: Claim): readonly string[] =>
  Object.entries((bounds ?? {}) as Amounts).flatMap(([name, bound]) => rule(name, bound, claim) ?? [])

const brokenBy = (item: LimitRangeItem, claim: Claim): readonly string[] => [
  ...broken(tooLittle, item.min, claim),
  ...broken(tooMuch, item.max, claim),
  ...broken(tooFarApart, item.maxLimitRequestRatio, claim),
]

const claimOf = (type: string, { resources }: Pick<Container, 'resources'>): Claim => ({
  type,
  requests: (resources?.requests ?? {}) as Amounts,
  limits: (resources?.limits ?? {}) as Amounts,
})

function podProblems(range: LimitRange, pod: Pod): readonly string[] {
  const containers = [...(pod.spec?.containers ?? []), ...(pod.spec?.initContainers ?? [])]
  const whole = { type: 'Pod', requests: wholePodAmounts(pod, 'requests'), limits: wholePodAmounts(pod, 'limits') }
  return (range.spec?.limits ?? []).flatMap((item) => {
    if (item.type === 'Container') return containers.flatMap((one) => brokenBy(item, claimOf('Container', one)))
    return item.type === 'Pod' ? brokenBy(item, whole) : []
  })
}

const claimProblems = (range: LimitRange, { spec }: PersistentVolumeClaim): readonly string[] =>
  itemsOf(range, 'PersistentVolumeClaim').flatMap((item) => {
    const claim = { ...claimOf('PersistentVolumeClaim', (spec ?? {}) as Container), limits: {} }
    return [...broken(tooLittle, item.min, claim), ...broken(claimTooMuch, item.max, claim)]
  })

/** Reports all violations of the first LimitRange that is violated. */
export const checkLimits: Stage = (exchange) => {
  if (exchange.old?.metadata.deletionTimestamp) return exchange
  const object = exchange.object!
  for (const range of rangesFor(exchange)) {
    const isPod = exchange.resource.name === 'pods'
    const problems = isPod ? podProblems(range, object as Pod) : claimProblems(range, object as PersistentVolumeClaim)
    if (problems.length === 0) continue
    const distinct = [...new Set(problems)]
    const why = distinct.length === 1 ? distinct[0]! : `[${distinct.join(', ')}]`
    return forbidden(exchange.resource, object.metadata.name, why)
  }
  return exchange
}
