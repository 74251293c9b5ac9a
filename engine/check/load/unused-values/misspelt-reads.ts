/** Finds the templates of a Helm chart that read a misspelling of a key of its values.yaml, so that the key itself is never read. */

import type { Chart } from '../../../helm/chart/chart.ts'
import { toJson } from '../../../lang/go-template/values.ts'
import { isMap, type JsonValue, jsonAtPath } from '../../../std/json-value.ts'
import { distinctBy } from '../../../std/lists.ts'
import type { ValuePath } from '../../model/findings/values-candidate.ts'
import { ANY_KEY, type ValueUse } from '../template-analysis/use.ts'
import { analyzeChart } from '../template-analysis/uses.ts'
import { isNearMiss } from './near-misses.ts'
import { leavesOf, startsWith } from './overrides.ts'
import { suspectedIgnoredValuesOf } from './suspects.ts'

export interface MisspeltRead {
  readonly use: ValueUse
  /** Both paths end in the key that differs. */
  readonly written: ValuePath
  readonly meant: ValuePath
}

/** The part of the path up to the first key that the defaults lack, and a key beside that one which resembles it. */
function nearMissOf(defaults: JsonValue, use: ValueUse): MisspeltRead | undefined {
  const { path } = use
  const index = path.findIndex((_, length) => jsonAtPath(defaults, ...path.slice(0, length + 1)) === undefined)
  if (index < 0 || path[index] === ANY_KEY) return undefined
  const parent = path.slice(0, index)
  const siblings = jsonAtPath(defaults, ...parent)
  const meant = isMap(siblings) ? Object.keys(siblings).find((key) => isNearMiss(path[index]!, key)) : undefined
  return meant === undefined ? undefined : { use, written: path.slice(0, index + 1), meant: [...parent, meant] }
}

export function misspeltReadsOf(chart: Chart): readonly MisspeltRead[] {
  const defaults = toJson(chart.values)
  const isUnread = ({ use, written, meant }: MisspeltRead): boolean => {
    const intended = [...meant, ...use.path.slice(written.length)]
    const unread = suspectedIgnoredValuesOf(chart).filter(({ cause }) => cause.type === 'never-read')
    const leaves = leavesOf(defaults).filter(([path]) => startsWith(path, intended) || startsWith(intended, path))
    return leaves.length > 0 && leaves.every(([leaf]) => unread.some(({ path }) => startsWith(path, leaf)))
  }
  const misspelt = distinctBy(analyzeChart(chart).uses, ({ path }) => path.join('\n'))
    .flatMap((use) => nearMissOf(defaults, use) ?? [])
    .filter(isUnread)
  return distinctBy(misspelt, ({ written }) => written.join('\n'))
}
