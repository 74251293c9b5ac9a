/**
 * Compares the address that Prometheus and Alertmanager put into their links with the route at which users reach them.
 *
 * Upstream: the CRDs of the Prometheus Operator (spec.externalUrl)
 */

import { APP_MANAGED_BY_LABEL } from '../../../../api/well-known-names.ts'
import { specFieldOf, stringFieldAt } from '../../../../links/fields.ts'
import { mayBeMeant } from '../../../findings/doubts.ts'
import { PUBLISHED_SERVERS } from '../../../knowledge/published-servers.ts'
import { writtenLabelsOf } from '../../../load/references/cluster-queries.ts'
import type { ReferenceByName } from '../../../load/references/edge.ts'
import { referencesByNameOf, selectorReferenceOf } from '../../../load/references/edges.ts'
import { isMeshRoute } from '../../../load/references/routes.ts'
import { groupOf, kindOf, nameOf, namespaceOf, titleOf } from '../../../model/objects/identity.ts'
import type { Manifest } from '../../../model/objects/manifest.ts'
import type { LintContext, LintResult } from '../input/lint.ts'
import { lintProblemAt, lookupsOf } from './view.ts'

/** Reports an `externalUrl` that is the in-cluster name of a Service, although a route or an Ingress publishes the resource. */
export function internalExternalUrl(resource: Manifest, { lintInput }: LintContext): LintResult {
  const labels = PUBLISHED_SERVERS.find(
    ({ group, kind }) => kind === kindOf(resource) && group === groupOf(resource),
  )?.nameLabels
  const url = labels && stringFieldAt(specFieldOf(resource), 'externalUrl')
  if (!labels || !url) return undefined
  const { inApplication, inventory } = lookupsOf(lintInput)
  // Matches `http://prometheus.monitoring:9090`, with or without `.svc.cluster.local`.
  const [, name = '', namespace] = /^https?:\/\/([^./:]+)\.([^./:]+)(?:\.svc[^/:]*)?(?:[:/]|$)/.exec(url.value) ?? []
  if (
    namespace !== namespaceOf(resource) ||
    inApplication.find({ kind: 'Service', group: '', namespace, name }).length === 0
  )
    return undefined
  const selectsResource = (service: Manifest): boolean =>
    labels.some((label) => selectorReferenceOf(service)?.selector.matchLabels?.[label] === nameOf(resource))
  const isPublic = ({ from, target, hostsAndPaths: [entry] = [] }: ReferenceByName): boolean =>
    entry !== undefined &&
    !entry.startsWith('*') &&
    !isMeshRoute(from) &&
    target.namespace === namespace &&
    inApplication.find(target).some(selectsResource)
  const route = inventory.manifests.flatMap((manifest) => referencesByNameOf(manifest, 'backend')).find(isPublic)
  if (!route) return undefined
  const message = `spec.externalUrl (${url.value}) resolves only inside the cluster, although ${titleOf(route.from)} publishes it`
  const problem = lintProblemAt(
    url.path,
    message,
    `Set it to the address of the route, such as https://${route.hostsAndPaths![0]}.`,
  )
  const isFromChart = writtenLabelsOf(resource)[APP_MANAGED_BY_LABEL] === 'Helm'
  return {
    ...problem,
    doubt: isFromChart && mayBeMeant('the address is the default of the chart, and the links may be unused'),
  }
}
