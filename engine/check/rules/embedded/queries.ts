/** Finds the queries in PrometheusRules, rule files and Grafana dashboards. */
import { isList, isMap, type JsonValue, jsonAtPath } from '../../../std/json-value.ts'
import { decodeDocument } from '../../../std/yaml/decode.ts'
import { locate } from '../../../std/yaml/locate.ts'
import { catchProblem, type Position } from '../../../std/yaml/problem.ts'
import type { InvalidPromqlCause } from '../../findings/manifests/invalid-promql.ts'
import { type FieldPath, groupOf, kindOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { standardJsonOf } from './formats.ts'
import { positionInJson } from './parsers/json.ts'
import { unlessTooDeep } from './parsers/syntax-error.ts'
import { yamlRootsOf } from './parsers/yaml.ts'
import type { StringField } from './places.ts'
import type { EmbeddedValue } from './values.ts'

interface QueryInDocument extends Pick<InvalidPromqlCause, 'owner' | 'name'> {
  readonly text: string
  readonly path: FieldPath
  /** False if the data source of a panel is not stated. */
  readonly isForPrometheus: boolean
}

export interface EmbeddedQuery extends QueryInDocument {
  readonly key: string | undefined
  readonly field: StringField
  readonly positionInField: (inQuery: Position) => Position
}

function itemsUnder(parent: JsonValue | undefined, key: string): readonly JsonValue[] {
  const items = jsonAtPath(parent, key)
  return isList(items) ? items : []
}

function queriesOfGroups(document: JsonValue | undefined): readonly QueryInDocument[] {
  return itemsUnder(document, 'groups').flatMap((group, groupIndex) => {
    // vmalert also evaluates Graphite and LogsQL.
    if ((jsonAtPath(group, 'type') ?? 'prometheus') !== 'prometheus') return []
    return itemsUnder(group, 'rules').flatMap((rule, index): QueryInDocument[] => {
      if (!isMap(rule) || typeof rule.expr !== 'string') return []
      const name = rule.alert ?? rule.record
      if (typeof name !== 'string') return []
      const path = ['groups', groupIndex, 'rules', index, 'expr']
      return [{ owner: rule.alert ? 'alert' : 'recording rule', name, text: rule.expr, path, isForPrometheus: true }]
    })
  })
}

/** A dashboard and a row hold panels as a panel does. */
function queriesOfPanel(panel: JsonValue | undefined, path: FieldPath): readonly QueryInDocument[] {
  if (!isMap(panel)) return []
  const name = typeof panel.title === 'string' ? panel.title : undefined
  const own = itemsUnder(panel, 'targets').flatMap((target, index): QueryInDocument[] => {
    if (!isMap(target) || typeof target.expr !== 'string' || target.hide || target.expr.trim() === '') return []
    const type = jsonAtPath(target.datasource ?? panel.datasource, 'type')
    const isForPrometheus = type === 'prometheus'
    if (type !== undefined && !isForPrometheus) return []
    return [{ owner: 'panel', name, text: target.expr, path: [...path, 'targets', index, 'expr'], isForPrometheus }]
  })
  const nested = ['rows', 'panels'].flatMap((key) =>
    itemsUnder(panel, key).flatMap((child, index) => queriesOfPanel(child, [...path, key, index])),
  )
  return [...own, ...nested]
}

type QueryInFile = QueryInDocument & Pick<EmbeddedQuery, 'positionInField'>

function queriesOfRuleFile(text: string): readonly QueryInFile[] {
  return yamlRootsOf(text).flatMap(({ root, firstLine }) => {
    const decoded = catchProblem(() => decodeDocument(root))
    if ('problem' in decoded) return []
    return queriesOfGroups(decoded.value).map((query) => ({
      ...query,
      positionInField(inQuery: Position): Position {
        const key = locate(root, query.path.map(String))
        const line = firstLine + key.line - 1
        const isLiteralBlock = /expr: +\|/.test(text.split('\n')[line - 1] ?? '')
        return isLiteralBlock ? { line: line + inQuery.line, column: 1 } : { line, column: key.column }
      },
    }))
  })
}

function queriesOfDashboard(text: string): readonly QueryInFile[] {
  const queries = unlessTooDeep(() => queriesOfPanel(standardJsonOf(text), [])) ?? []
  return queries.map((query) => ({ ...query, positionInField: () => positionInJson(text, query.path) }))
}

/** Rule files and dashboards are recognised by their content, because their keys have all sorts of names. */
export function queriesInValue(value: EmbeddedValue): readonly EmbeddedQuery[] {
  const { text, isSecret, holder } = value
  if (!text.includes('expr')) return []
  const isDashboard = text.includes('"panels"')
  if (!isDashboard && !/\bgroups"?:/.test(text)) return []
  const queries = isDashboard ? queriesOfDashboard(text) : queriesOfRuleFile(text)
  const key = holder === 'key' ? value.name : undefined
  return queries.map((query) => ({ ...query, key, field: value, name: isSecret ? undefined : query.name }))
}

export function queriesInPrometheusRule(manifest: Manifest): readonly EmbeddedQuery[] {
  if (kindOf(manifest) !== 'PrometheusRule' || !groupOf(manifest).includes('monitoring.')) return []
  return queriesOfGroups(manifest.object.spec).map((query) => ({
    ...query,
    key: undefined,
    field: { manifest, path: ['spec', ...query.path.map(String)], text: query.text },
    positionInField: (inQuery) => inQuery,
  }))
}
