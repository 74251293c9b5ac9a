/**
 * Defaults for Pod-level resources. Missing values come from the containers' aggregate, then from the Pod's limits.
 *
 * Upstream: pkg/apis/core/v1/defaults.go (SetDefaults_Pod)
 */
import type { PodSpec } from '../../../api/types.generated.ts'
import { isHugePages } from '../../../api/validate/resource-names.ts'
import { aggregate } from './validate-resources.ts'

type Amounts = Readonly<Record<string, string>>

const only = (amounts: Amounts, wanted: (name: string) => boolean): Amounts =>
  Object.fromEntries(Object.entries(amounts).filter(([name]) => wanted(name)))

const isCompute = (name: string): boolean => name === 'cpu' || name === 'memory'

export function withResourcesOfAll(spec: PodSpec): PodSpec {
  const { limits: ownLimits = {}, requests: ownRequests = {} } = spec.resources ?? {}
  if (Object.keys({ ...ownLimits, ...ownRequests }).length === 0) return spec
  const pages = only(aggregate(spec, 'limits'), (name) => isHugePages(name) && ownRequests[name] === undefined)
  const limits = { ...pages, ...ownLimits }
  if (Object.keys(limits).length === 0) return spec
  const supported = only(limits, (name) => isCompute(name) || isHugePages(name))
  const requests = { ...supported, ...only(aggregate(spec, 'requests'), isCompute), ...ownRequests }
  return { ...spec, resources: { ...spec.resources, limits, ...(Object.keys(requests).length > 0 && { requests }) } }
}
