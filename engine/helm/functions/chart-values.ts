/**
 * `.Values`: a map with a Go type of its own and methods such as `AsMap`.
 *
 * Upstream: helm.sh/helm/v4/pkg/chart/common/values.go
 */

import { type Functions, functions, withCosts } from '../../lang/go-template/call.ts'
import { fail } from '../../lang/go-template/errors.ts'
import { type Cost, SCANS_TEXT } from '../../lang/go-template/meter.ts'
import { isMap, METHODS, TYPE, toJson, type ValueMap } from '../../lang/go-template/values.ts'
import { goQuote } from '../../std/go-text.ts'
import { formatYaml } from '../../std/yaml.ts'
import { valueAt } from '../chart/coalesce.ts'

export const CHART_VALUES = 'common.Values'

const serializes =
  (values: ValueMap): Cost =>
  (steps) =>
    SCANS_TEXT(steps, [values])

const methodsOf = (values: ValueMap): Functions =>
  functions({
    'AsMap() map': () => values,
    'YAML() string': () => formatYaml(toJson(values)),
    'Table(string) any': (path: string) => {
      const table = valueAt(values, path)
      return isMap(table) ? asChartValues(table) : fail(`${goQuote(path)} is not a table`)
    },
    'PathValue(string) any': (path: string) => {
      const value = valueAt(values, path)
      return value === undefined || isMap(value) ? fail(`${goQuote(path)} is not a value`) : value
    },
  })

/** A view, not a copy: what a subchart sets in `.Values` is visible in its parent's values, where the same map has no methods. */
export function asChartValues(values: ValueMap): ValueMap {
  const methods = withCosts(methodsOf(values), [[serializes(values), ['YAML']]])
  return new Proxy(values, {
    get: (target, key) => (key === TYPE ? CHART_VALUES : key === METHODS ? methods : Reflect.get(target, key)),
  })
}
