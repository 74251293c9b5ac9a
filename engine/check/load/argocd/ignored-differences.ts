/**
 * Finds the fields that an Argo CD sync leaves as they are: those of `ignoreDifferences`, with the sync option
 * `RespectIgnoreDifferences=true`.
 *
 * Upstream: github.com/argoproj/argo-cd/controller/sync.go, util/argo/normalizers
 * Left out: `managedFieldsManagers`, jq expressions that are more than a path, and the customizations in `argocd-cm`.
 */
import { groupOf, kindOf, nameOf, namespaceOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { type LocatedField, locatedItemsAt, textOrEmptyAt } from './field.ts'

/** The keys and list indexes that lead to a field. `*` is every item of a list. */
type IgnoredPath = readonly string[]

/** The steps of a JSON pointer, such as `/spec/replicas`. */
const pointerPath = (pointer: string): IgnoredPath =>
  pointer
    .split('/')
    .slice(1)
    .map((step) => step.replaceAll('~1', '/').replaceAll('~0', '~'))

/** One step of a jq path: `.name`, `."name"`, `["name"]`, `[0]` or `[]`, each with an optional `?`. */
const JQ_STEP = /(?:\.([A-Za-z_]\w*)|\."([^"\\]*)"|\.?\["([^"\\]*)"\]|\.?\[(\d*)\])\??/gy

/** `.webhooks[]?.clientConfig.caBundle`. Undefined for any other expression. */
function jqPath(expression: string): IgnoredPath | undefined {
  const steps = [...expression.trim().matchAll(JQ_STEP)]
  const isWhole = steps.length > 0 && steps.map(([text]) => text).join('') === expression.trim()
  return isWhole
    ? steps.map(([, name, quoted, indexed, index]) => name ?? quoted ?? indexed ?? (index || '*'))
    : undefined
}

function ignoreRuleSelects(rule: LocatedField, manifest: Manifest): boolean {
  const matches = (field: string, value: string | undefined, any: string): boolean =>
    [any, value].includes(textOrEmptyAt(rule, field))
  return (
    matches('group', groupOf(manifest), '*') &&
    matches('kind', kindOf(manifest), '*') &&
    matches('name', nameOf(manifest), '') &&
    matches('namespace', namespaceOf(manifest), '')
  )
}

export const ignoredPaths = (spec: LocatedField, manifest: Manifest): readonly IgnoredPath[] =>
  locatedItemsAt(spec, 'ignoreDifferences')
    .filter((rule) => ignoreRuleSelects(rule, manifest))
    .flatMap((rule) => [
      ...locatedItemsAt(rule, 'jsonPointers').map((pointer) => pointerPath(textOrEmptyAt(pointer))),
      ...locatedItemsAt(rule, 'jqPathExpressions').map((expression) => jqPath(textOrEmptyAt(expression)) ?? []),
    ])
    .filter((path) => path.length > 0)

/** The entries of `ignoreDifferences` that have no effect here. */
export const unmodelledRules = (spec: LocatedField): readonly LocatedField[] =>
  locatedItemsAt(spec, 'ignoreDifferences').flatMap((rule) => [
    ...locatedItemsAt(rule, 'managedFieldsManagers'),
    ...locatedItemsAt(rule, 'jqPathExpressions').filter((expression) => !jqPath(textOrEmptyAt(expression))),
  ])

/** Whether the field is ignored or lies in one that is, which says that another program sets it. */
export const isIgnoredField = (spec: LocatedField, manifest: Manifest, path: readonly string[]): boolean =>
  ignoredPaths(spec, manifest).some((ignored) => ignored.every((step, index) => step === '*' || step === path[index]))
