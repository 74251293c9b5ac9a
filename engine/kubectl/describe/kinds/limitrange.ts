/**
 * The LimitRange describer.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/describe/describe.go
 */

import type { TreeMap } from '../../../std/tree.ts'
import type { Describe } from '../describer.ts'
import { field, listAt, mapAt, textAt } from '../text.ts'

const AMOUNTS = ['min', 'max', 'defaultRequest', 'default', 'maxLimitRequestRatio']

function rowsOf(limit: TreeMap): readonly string[] {
  const names = [...new Set(AMOUNTS.flatMap((part) => Object.keys(mapAt(limit, part))))].sort()
  return names.map((name) =>
    [textAt(limit, 'type'), name, ...AMOUNTS.map((part) => textAt(limit, part, name) || '-')].join('\t'),
  )
}

/** A table with one row per limit type and resource. `indent` prefixes every line. */
export const limitsTable = (ranges: readonly TreeMap[], space = ''): string =>
  [
    'Type\tResource\tMin\tMax\tDefault Request\tDefault Limit\tMax Limit/Request Ratio',
    '----\t--------\t---\t---\t---------------\t-------------\t-----------------------',
    ...ranges.flatMap((range) => listAt(range, 'spec', 'limits').flatMap(rowsOf)),
  ]
    .map((row) => `${space}${row}\n`)
    .join('')

export const describeLimitRange: Describe = ({ object }) =>
  [
    field('Name', textAt(object, 'metadata', 'name')),
    field('Namespace', textAt(object, 'metadata', 'namespace')),
    limitsTable([object]),
  ].join('')
