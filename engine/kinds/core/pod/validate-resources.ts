/**
 * Validation of resource requests and limits, for containers and at Pod level.
 *
 * Upstream: pkg/apis/core/validation/validation.go (validateResourceRequirements)
 */

import { addAmounts, compareAmounts, isMultipleOfAmount } from '../../../api/amounts.ts'
import type { Problem } from '../../../api/problem.ts'
import type { Container, CoreV1ResourceClaim, PodSpec, ResourceRequirements } from '../../../api/types.generated.ts'
import { type Check, FINE, join, like } from '../../../api/validate/check.ts'
import { dnsLabel } from '../../../api/validate/formats.ts'
import { duplicate, forbidden, invalid, notFound, notSupported, required } from '../../../api/validate/problems.ts'
import {
  containerResourceName,
  HUGE_PAGES,
  isHugePages,
  mayOvercommit,
  resourceName,
  resourceQuantity,
} from '../../../api/validate/resource-names.ts'

type Amounts = Readonly<Record<string, string>>

const sorted = (amounts: Amounts | undefined): readonly (readonly [string, string])[] =>
  Object.entries(amounts ?? {}).sort(([a], [b]) => (a < b ? -1 : 1))

function hugePages(name: string, amount: string, path: string): readonly Problem[] {
  if (!isHugePages(name) || isMultipleOfAmount(amount, name.slice(HUGE_PAGES.length))) return FINE
  return [invalid(path, amount, `${amount} is not positive integer multiple of ${name}`)]
}

const amountAlone = (check: Check<string>, name: string, amount: string, path: string): readonly Problem[] =>
  join(check(name, path), resourceQuantity(name)(amount, path))

/** A request cannot exceed its limit, and must equal it for resources that cannot be overcommitted. */
function withinLimit(name: string, amount: string, limit: string | undefined, path: string): readonly Problem[] {
  if (limit === undefined) {
    const said = 'Limit must be set for non overcommitable resources'
    return mayOvercommit(name) ? FINE : [required(`${path}.limits`, said)]
  }
  const order = compareAmounts(amount, limit)
  if (order !== 0 && !mayOvercommit(name)) {
    return [invalid(`${path}.requests`, amount, `must be equal to ${name} limit of ${limit}`)]
  }
  return order > 0
    ? [invalid(`${path}.requests`, amount, `must be less than or equal to ${name} limit of ${limit}`)]
    : FINE
}

const isCompute = (name: string): boolean => name === 'cpu' || name === 'memory'

const hugePagesAlone: Check<ResourceRequirements> = ({ requests, limits }, path) => {
  const names = Object.keys({ ...requests, ...limits })
  return names.some(isHugePages) && !names.some(isCompute) ? [forbidden(path, 'HugePages require cpu or memory')] : FINE
}

const requirements =
  (nameCheck: Check<string>, claimNames: ReadonlySet<string>): Check<ResourceRequirements> =>
  (value, path) => {
    const limits = sorted(value.limits).flatMap(([name, amount]) => {
      const field = `${path}.limits[${name}]`
      return [...amountAlone(nameCheck, name, amount, field), ...hugePages(name, amount, field)]
    })
    const requests = sorted(value.requests).flatMap(([name, amount]) => {
      const field = `${path}.requests[${name}]`
      return [
        ...amountAlone(nameCheck, name, amount, field),
        ...withinLimit(name, amount, value.limits?.[name], path),
        ...hugePages(name, amount, field),
      ]
    })
    const claims = claimsOf(value.claims ?? [], claimNames, `${path}.claims`)
    return [...limits, ...requests, ...hugePagesAlone(value, path), ...claims]
  }

/** Finds a duplicate. A reference to a whole claim overlaps with one to any of its requests. */
function taken(names: ReadonlySet<string>, { name, request }: CoreV1ResourceClaim): string | undefined {
  if (names.has(name)) return name
  const key = request ? `${name}/${request}` : name
  if (names.has(key)) return key
  return !request && [...names].some((other) => other.startsWith(`${name}/`)) ? name : undefined
}

function claimsOf(
  claims: readonly CoreV1ResourceClaim[],
  known: ReadonlySet<string>,
  path: string,
): readonly Problem[] {
  const names = new Set<string>()
  return claims.flatMap((claim, index) => {
    const field = `${path}[${index}]`
    const { name, request } = claim
    if (!name) return [required(field)]
    const twice = taken(names, claim)
    const wrongRequest = request && !names.has(name) ? like(dnsLabel)(request, `${field}.request`) : FINE
    if (!names.has(name)) names.add(request ? `${name}/${request}` : name)
    return [
      ...wrongRequest,
      ...(twice === undefined ? FINE : [duplicate(field, twice)]),
      ...(known.has(name) ? FINE : [notFound(field, name, knownClaims(known))]),
    ]
  })
}

const knownClaims = (known: ReadonlySet<string>): string =>
  `must be one of the names in pod.spec.resourceClaims${known.size === 0 ? ' which is empty' : `: ${[...known].sort().join(', ')}`}`

export const containerResources = (claimNames: ReadonlySet<string>): Check<ResourceRequirements> =>
  requirements(containerResourceName, claimNames)

/** Pod overhead is validated like a limit. */
export const overhead: Check<Amounts> = (amounts, path) =>
  requirements(containerResourceName, new Set())({ limits: amounts }, path)

const POD_LEVEL = ['cpu', HUGE_PAGES, 'memory']

const podLevelName: Check<string> = (name, path) => {
  const problems = resourceName(name, path)
  if (problems.length > 0) return problems
  return isCompute(name) || isHugePages(name) ? FINE : [notSupported(path, name, POD_LEVEL)]
}

const isSidecar = ({ restartPolicy }: Container): boolean => restartPolicy === 'Always'

function largest(a: Amounts, b: Amounts): Amounts {
  const merged: Record<string, string> = { ...a }
  for (const [name, amount] of Object.entries(b)) {
    const before = merged[name]
    if (before === undefined || compareAmounts(amount, before) > 0) merged[name] = amount
  }
  return merged
}

function sum(a: Amounts, b: Amounts): Amounts {
  const merged: Record<string, string> = { ...a }
  for (const [name, amount] of Object.entries(b))
    merged[name] = merged[name] === undefined ? amount : addAmounts(merged[name], amount)
  return merged
}

/**
 * The Pod's effective resources: the maximum of all long-running containers together, and of each init container plus
 * the sidecars before it.
 */
export function aggregate({ containers, initContainers = [] }: PodSpec, list: 'requests' | 'limits'): Amounts {
  let sidecars: Amounts = {}
  let starting: Amounts = {}
  for (const container of initContainers) {
    const amounts = container.resources?.[list] ?? {}
    if (isSidecar(container)) sidecars = sum(sidecars, amounts)
    starting = largest(starting, isSidecar(container) ? sidecars : sum(sidecars, amounts))
  }
  const running = (containers ?? []).reduce((total, { resources }) => sum(total, resources?.[list] ?? {}), sidecars)
  return largest(running, starting)
}

/** A Pod-level value must cover the aggregate of the containers. */
const enoughForAll = (spec: PodSpec, list: 'requests' | 'limits', path: string): readonly Problem[] =>
  sorted(aggregate(spec, list)).flatMap(([name, needed]) => {
    const asked = spec.resources?.[list]?.[name]
    const counts = isHugePages(name) || (list === 'requests' && isCompute(name))
    const said = `must be greater than or equal to aggregate container ${list} of ${needed}`
    return asked !== undefined && counts && compareAmounts(needed, asked) > 0
      ? [invalid(`${path}.${list}[${name}]`, asked, said)]
      : FINE
  })

function noContainerAbove({ containers, resources }: PodSpec, path: string): readonly Problem[] {
  return (containers ?? []).flatMap((container, index) =>
    sorted(container.resources?.limits).flatMap(([name, limit]) => {
      const most = resources?.limits?.[name]
      return most !== undefined && compareAmounts(limit, most) > 0
        ? [
            invalid(
              `${path}.containers[${index}][${name}].limits`,
              limit,
              `must be less than or equal to pod limits of ${most}`,
            ),
          ]
        : FINE
    }),
  )
}

/** Validates Pod-level resources against those of the containers. */
export function podResources(spec: PodSpec, claimNames: ReadonlySet<string>, path: string): readonly Problem[] {
  const { resources } = spec
  if (!resources) return FINE
  return [
    ...(resources.claims ? [forbidden(`${path}.claims`, 'claims may not be set for Resources at pod-level')] : FINE),
    ...requirements(podLevelName, claimNames)(resources, path),
    ...enoughForAll(spec, 'requests', path),
    ...enoughForAll(spec, 'limits', path),
    ...noContainerAbove(spec, path),
  ]
}
