/** Checks a parsed CEL expression against the schemas and CEL's types, and says what would help with its first mistake. */
import { allServed } from '../../api/schema-table.ts'
import { type Checked, check, type Scope } from '../../lang/cel/checker.ts'
import type { SourceError } from '../../lang/cel/lexer.ts'
import { MACROS } from '../../lang/cel/macros.ts'
import type { Call, Node } from '../../lang/cel/parser.ts'
import { ERROR_TYPE, typeText } from '../../lang/cel/types.ts'
import { closestName } from '../../std/did-you-mean.ts'
import { hasOwn } from '../../std/own.ts'
import { withoutContainer } from '../functions/cel-errors.ts'
import { CONDITION_TERMS } from '../functions/reference.ts'
import { allNodes, celSource } from '../functions/syntax.ts'
import type { CelAdvice, ConditionMistake } from '../problems/invalid-condition.ts'
import { checkExpression } from './check-expression.ts'
import { fieldAccessOf, type SchemaScope } from './origins.ts'
import { asAmounts } from './quantities.ts'

const columnAt = (text: string, at: number): number | undefined =>
  at < 0 ? undefined : [...text.slice(0, at).split('\n').at(-1)!].length + 1

const firstError = (errors: readonly SourceError[]): SourceError | undefined =>
  errors.toSorted((one, other) => one.at - other.at)[0]

const invalidCel = (text: string, error: SourceError, advice: CelAdvice): ConditionMistake => ({
  type: 'invalid-cel',
  compilerError: withoutContainer(error.text),
  column: columnAt(text, error.at),
  suggestion: 'suggestion' in advice ? advice.suggestion : undefined,
  advice,
})

export const syntaxMistake = (text: string, errors: readonly SourceError[]): ConditionMistake =>
  invalidCel(text, firstError(errors)!, { type: 'syntax' })

function usageAdvice(name: string, { functions }: Scope): CelAdvice {
  const terms = Object.values(CONDITION_TERMS).flat()
  const term = terms.find(({ forms }) => forms.some((form) => form.includes(`${name}(`)))
  if (term) return { type: 'usage', forms: [term.example] }
  const forms = functions.get(name)!.map(({ isMember, parameterTypes }) => {
    const types = parameterTypes.map(typeText)
    return isMember ? `${types[0]}.${name}(${types.slice(1).join(', ')})` : `${name}(${types.join(', ')})`
  })
  return { type: 'usage', forms }
}

function callAdvice({ name }: Call, scope: Scope): CelAdvice {
  if (!/^[a-z]/i.test(name)) return { type: 'operands' }
  if (hasOwn(MACROS, name)) return { type: 'usage', forms: [`list.${name}(item, item.metadata.name == 'web')`] }
  if (scope.functions.has(name)) return usageAdvice(name, scope)
  const suggestion = closestName(name, [...Object.keys(MACROS), 'has', ...scope.functions.keys()])
  return { type: 'unknown-function', name, suggestion: suggestion === name ? undefined : suggestion }
}

function variableAdvice(variable: Node & { readonly name: string }, root: Node, scope: Scope): CelAdvice {
  const { name } = variable
  if (scope.functions.has(name)) return usageAdvice(name, scope)
  const bound = allNodes(root).flatMap((node) =>
    node.kind === 'walk' && node.steps.flatMap(allNodes).includes(variable) ? node.names : [],
  )
  const variables = [...bound, ...Object.keys(scope.variables)]
  const hasLists = scope.functions.has('objects')
  const kinds = hasLists ? allServed().filter(({ verbs }) => verbs.includes('list')) : []
  const kind = kinds.find(({ singular, shortNames = [] }) =>
    [singular, ...shortNames].some((alias) => [alias, `${alias}s`].includes(name.toLowerCase())),
  )
  const suggestion = kind?.plural ?? closestName(name, [...variables, ...kinds.map(({ plural }) => plural)])
  return { type: 'unknown-variable', name, variables, hasLists, suggestion }
}

function typeAdvice({ at }: SourceError, root: Node, scope: Scope, { types }: Checked): CelAdvice {
  const node = allNodes(root).find((one) => one.at === at && types.get(one) === ERROR_TYPE)
  if (node?.kind === 'call') return callAdvice(node, scope)
  return node?.kind === 'name' ? variableAdvice(node, root, scope) : { type: 'operands' }
}

export interface SourceScope extends Scope {
  readonly schemas: SchemaScope
  /** The offsets at which CEL's type errors do not count. */
  readonly untypedOffsets?: ReadonlySet<number>
  /** The expression may select objects with such values, to test that a CustomResourceDefinition rejects them. */
  readonly allowsInvalidQuantities?: boolean
}

/** It also marks the comparisons of quantities in `root`, so that they are evaluated by value. */
export function checkSource(text: string, root: Node, scope: SourceScope): Checked | ConditionMistake {
  const { mistakes, quantityComparisons } = checkExpression(root, scope.schemas)
  const found = mistakes.find(({ mistake }) => mistake.type !== 'not-a-quantity' || !scope.allowsInvalidQuantities)
  if (found) {
    const { node, mistake } = found
    const access = fieldAccessOf(node)
    return access
      ? invalidCel(text, { at: node.at, text: `undefined field '${access.name}'` }, mistake)
      : { type: 'impossible-value', source: celSource(node), column: columnAt(text, node.at), mistake }
  }
  const checked = check(root, scope)
  const error = firstError(checked.errors.filter(({ at }) => !scope.untypedOffsets?.has(at)))
  if (error) return invalidCel(text, error, typeAdvice(error, root, scope, checked))
  for (const comparison of quantityComparisons) comparison.convertArguments = asAmounts
  return checked
}
