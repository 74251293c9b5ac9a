/**
 * The Namespace describer, including its ResourceQuotas and LimitRanges.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/describe/describe.go
 */

import type { TreeMap } from '../../../std/tree.ts'
import { askTyped, type Describe, itemsIn } from '../describer.ts'
import { datedConditions, field, headText, line, textAt } from '../text.ts'
import { limitsTable } from './limitrange.ts'
import { scopesText, usageLines } from './resourcequota.ts'

const quotaText = (quota: TreeMap): string =>
  [
    line(1, `Name:\t${textAt(quota, 'metadata', 'name')}`),
    scopesText(quota, 1, '*'),
    '  Resource\tUsed\tHard\n  --------\t---\t---\n',
    usageLines(quota, 1),
  ].join('')

const quotasText = (quotas: readonly TreeMap[]): string =>
  quotas.length === 0 ? '\nNo resource quota.\n' : `\nResource Quotas\n${quotas.map(quotaText).join('')}`

const limitsText = (ranges: readonly TreeMap[]): string =>
  ranges.length === 0 ? '\nNo LimitRange resource.\n' : `\nResource Limits\n${limitsTable(ranges, ' ')}`

export const describeNamespace: Describe = ({ session, object, chunk }) => {
  const path = `/api/v1/namespaces/${textAt(object, 'metadata', 'name')}`
  const quotas = itemsIn(askTyped(session, `${path}/resourcequotas`, { limit: chunk }))
  const ranges = itemsIn(askTyped(session, `${path}/limitranges`, { limit: chunk }))
  return [
    headText(object),
    field('Status', textAt(object, 'status', 'phase')),
    datedConditions(object),
    quotasText(quotas),
    limitsText(ranges),
  ].join('')
}
