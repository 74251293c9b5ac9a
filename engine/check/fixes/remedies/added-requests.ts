/** Says what the Pods that a remedy adds would request. */
import { type Arithmetic, podResourceTotals } from '../../../api/pod-resources.ts'
import { amountOf, quantityOf } from '../../../api/quantity-units.ts'
import type { Container, PodSpec } from '../../../api/types.generated.ts'

const AMOUNTS: Arithmetic<number> = {
  parse: (text) => amountOf(text),
  add: (a, b) => a + b,
  compare: (a, b) => a - b,
}

/** The API server sets a missing request to the limit. */
const withDefaultRequests = ({ resources, ...container }: Container): Container => ({
  ...container,
  resources: { requests: { ...resources?.limits, ...resources?.requests } },
})

/** ` (each new Pod requests cpu: 8, memory: 50Gi)`, or nothing if it requests neither. */
export function addedRequestsText(spec: PodSpec): string {
  const defaulted = {
    ...spec,
    containers: spec.containers.map(withDefaultRequests),
    initContainers: (spec.initContainers ?? []).map(withDefaultRequests),
  }
  const options = { containerDefaults: {}, podLevel: spec.resources?.requests, overhead: spec.overhead }
  const totals = Object.fromEntries(podResourceTotals(defaulted, 'requests', AMOUNTS, options))
  const requests = ['cpu', 'memory'].flatMap((resource) => {
    const amount = totals[resource]
    return amount ? [`${resource}: ${quantityOf(resource, amount)}`] : []
  })
  return requests.length > 0 ? ` (each new Pod requests ${requests.join(', ')})` : ''
}
