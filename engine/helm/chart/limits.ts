/**
 * Limits on the size of a chart. Archives expand, and a subchart that has several aliases or dependents is copied for
 * each of them, together with its own subcharts and the global values.
 */
import { VALUE_DEPTH } from '../../lang/go-template/meter.ts'
import { isList, isMap, type Value } from '../../lang/go-template/values.ts'
import { type Budget, enforce, type Limit, spend } from '../../std/budget.ts'

export const CHART_BYTES: Limit = { what: 'bytes of a Helm chart, with its subcharts unpacked', max: 104_857_600 }

export const ARCHIVED_FILE_BYTES: Limit = { what: 'bytes of one file in a Helm chart archive', max: 5_242_880 }

export const SUBCHART_DEPTH: Limit = { what: 'nested subcharts of a Helm chart', max: 50 }

export const SUBCHARTS: Limit = { what: 'subcharts of a Helm chart, counting each alias', max: 2_000 }

export const SUBCHART_TEXT: Limit = {
  what: 'characters in the templates and CRDs of subcharts, counting each alias',
  max: 32_000_000,
}

export const CHART_VALUES: Limit = { what: 'values of a Helm chart and its subcharts', max: 1_000_000 }

export const COPIED_VALUES: Limit = {
  what: 'values copied to resolve the dependencies of a Helm chart',
  max: 20_000_000,
}

/** What a file or folder counts towards `CHART_BYTES` besides its content, so that empty ones are bounded too. */
export const BYTES_PER_ENTRY = 2048

/** What a chart folder counts, so that reading a web of `file://` dependencies ends soon after `SUBCHARTS` charts. */
export const BYTES_PER_CHART = 16 * BYTES_PER_ENTRY

/** Charges one unit for a value and for each value inside it. */
export function spendOnValues(budget: Budget, value: Value, depth = 0): void {
  spend(budget)
  if (!isList(value) && !isMap(value)) return
  enforce(VALUE_DEPTH, depth)
  for (const item of Object.values(value)) spendOnValues(budget, item, depth + 1)
}
