/**
 * Compiles and evaluates x-kubernetes-validations CEL rules. Transition rules, which use oldSelf, run only if there is
 * an old value or optionalOldSelf is set.
 *
 * Upstream: staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel
 * Left out: the runtime cost budget.
 */
import { isUnreadable, type Program } from '../../lang/cel/cel.ts'
import { BOOL, optionalOf, STRING, type Type, typeText } from '../../lang/cel/types.ts'
import { failed, isFailed, optionalValue, type Value } from '../../lang/cel/values.ts'
import { remembered } from '../../std/remembered.ts'
import { equalJson } from '../equal.ts'
import { type Compiled, compile } from '../expressions/language.ts'
import { schemaType, schemaValue, wholeSchema } from '../expressions/schema-type.ts'
import type { Problem, ProblemType } from '../problem.ts'
import type { ValidationRule } from '../types.generated.ts'
import { invalid, printed } from '../validate/problems.ts'
import { type Before, fieldBefore, itemBefore } from './before.ts'
import { eachInside, type Schema } from './inside.ts'
import { longestOf } from './sizes.ts'

/** Compiled expressions, cached per schema. */
const readBeside = remembered((_schema: Schema) => new Map<string, Compiled>())

function programOf(schema: Schema, { optionalOldSelf }: ValidationRule, text: string): Compiled {
  const read = readBeside(schema)
  const key = `${optionalOldSelf === true} ${text}`
  const known = read.get(key)
  if (known) return known
  const self: Type = schemaType(schema, 'selfType1')
  const compiled = compile(text, { variables: { self, oldSelf: optionalOldSelf ? optionalOf(self) : self } })
  read.set(key, compiled)
  return compiled
}

/** The rule as upstream prints it in errors. */
const shownRule = (rule: ValidationRule) => ({
  Rule: rule.rule,
  Message: rule.message ?? '',
  MessageExpression: rule.messageExpression ?? '',
  Reason: rule.reason ?? null,
  FieldPath: rule.fieldPath ?? '',
  OptionalOldSelf: rule.optionalOldSelf ?? null,
})

function objection(compiled: Compiled, wanted: Type, words: string): string | undefined {
  if (isUnreadable(compiled)) return `compilation failed: ${compiled.problem}`
  return typeText(compiled.type) === typeText(wanted) ? undefined : words
}

export interface ReadExpression {
  readonly at: string
  readonly is: 'rule' | 'messageExpression'
  /** The worst-case cost of one evaluation. */
  readonly cost: number
  readonly problems: readonly Problem[]
}

/** The schema node that rules are attached to. */
export interface Beside {
  readonly schema: Schema
  readonly path: string
  readonly isWhole?: boolean
  /** The path of the enclosing uncorrelatable list, if any. */
  readonly lost?: string | undefined
}

const WANTED: Readonly<Record<ReadExpression['is'], readonly [Type, string]>> = {
  rule: [BOOL, 'cel expression must evaluate to a bool'],
  messageExpression: [STRING, 'messageExpression must evaluate to a string'],
}

function readExpression(rule: ValidationRule, is: ReadExpression['is'], about: Schema, path: string): ReadExpression {
  const at = `${path}.${is}`
  const compiled = programOf(about, rule, rule[is]!)
  const why = objection(compiled, ...WANTED[is])
  if (!why) return { at, is, cost: (compiled as Program).cost(longestOf(about)), problems: [] }
  const said = is === 'rule' ? why : why.replace(/^compilation/, 'messageExpression compilation')
  return { at, is, cost: 0, problems: [invalid(at, shownRule(rule), said)] }
}

/** Validates the use of oldSelf and optionalOldSelf. */
function pastProblems(rule: ValidationRule, path: string, { lost }: Beside): readonly Problem[] {
  const { optionalOldSelf } = rule
  const words = `oldSelf cannot be used on the uncorrelatable portion of the schema within ${lost}`
  if (seesBefore(rule)) return lost ? [invalid(`${path}.rule`, rule.rule, words)] : []
  if (optionalOldSelf === undefined) return []
  return [invalid(`${path}.optionalOldSelf`, optionalOldSelf, 'may not be set if oldSelf is not used in rule')]
}

/** Compiles the rules of one schema node. */
export function readRules(beside: Beside): readonly ReadExpression[] {
  const { schema, path, isWhole } = beside
  const about = isWhole ? wholeSchema(schema) : schema
  return (schema['x-kubernetes-validations'] ?? []).flatMap((rule, index) => {
    const at = `${path}.x-kubernetes-validations[${index}]`
    if (!rule.rule.trim()) return []
    const read = readExpression(rule, 'rule', about, at)
    const past = pastProblems(rule, at, beside)
    const isSaid = rule.messageExpression?.trim() && read.problems.length === 0
    if (!isSaid) return [{ ...read, problems: [...read.problems, ...past] }]
    const said = readExpression(rule, 'messageExpression', about, at)
    return [read, { ...said, problems: [...said.problems, ...past] }]
  })
}

interface Asked {
  readonly value: unknown
  readonly schema: Schema
  readonly place: string
  readonly before: Before
}

const seesBefore = ({ rule }: ValidationRule): boolean => /\boldSelf\b/.test(rule)

type Values = Readonly<Record<string, Value>>

function valuesFor({ optionalOldSelf }: ValidationRule, { value, schema, before }: Asked): Values {
  const old = before && schemaValue(before.value, schema)
  return { self: schemaValue(value, schema), oldSelf: optionalOldSelf ? optionalValue(old) : (old ?? null) }
}

function answerOf(rule: ValidationRule, text: string, { schema }: Asked, values: Values): Value {
  const compiled = programOf(schema, rule, text)
  return isUnreadable(compiled) ? failed(compiled.problem) : (compiled as Program).ask(values)
}

function detailOf(rule: ValidationRule, asked: Asked, values: Values): string {
  const said = rule.messageExpression ? answerOf(rule, rule.messageExpression, asked, values) : undefined
  if (typeof said === 'string' && said.trim() !== '') return said
  return rule.message || `failed rule: ${rule.rule.trim()}`
}

const WORDS: Readonly<Record<string, string>> = {
  FieldValueForbidden: 'Forbidden: ',
  FieldValueRequired: 'Required value: ',
}

const isCompound = (value: unknown): boolean => typeof value === 'object'

function messageFor(reason: string, value: unknown, detail: string): string {
  if (WORDS[reason]) return WORDS[reason] + detail
  if (reason === 'FieldValueDuplicate') return `Duplicate value${isCompound(value) ? '' : `: ${printed(value)}`}`
  return `Invalid value: ${isCompound(value) ? '' : `${printed(value)}: `}${detail}`
}

function problemOf(rule: ValidationRule, asked: Asked): Problem | undefined {
  const values = valuesFor(rule, asked)
  const answer = answerOf(rule, rule.rule, asked, values)
  if (answer === true) return undefined
  const { reason = 'FieldValueInvalid', fieldPath = '' } = rule
  const field = (asked.place + fieldPath).replace(/^\./, '') || '<nil>'
  if (isFailed(answer)) {
    const detail = `${answer.mistake} evaluating rule: ${rule.message || rule.rule.trim()}`
    return invalid(asked.place.replace(/^\./, '') || '<nil>', asked.schema.type, detail)
  }
  const message = messageFor(reason, asked.value, detailOf(rule, asked, values))
  return { type: reason as ProblemType, field, message }
}

/** Ratcheting: a non-transition rule is skipped if the value is unchanged. */
const isAsked = (rule: ValidationRule, { value, before }: Asked): boolean =>
  seesBefore(rule) ? before !== undefined || rule.optionalOldSelf === true : !before || !equalJson(before.value, value)

function ask(asked: Asked, problems: Problem[]): void {
  const { value, schema, place, before } = asked
  if (value === null || value === undefined) return
  const about = place === '' ? { ...asked, schema: wholeSchema(schema) } : asked
  for (const rule of schema['x-kubernetes-validations'] ?? []) {
    const problem = isAsked(rule, asked) ? problemOf(rule, about) : undefined
    if (problem) problems.push(problem)
  }
  eachInside(value, schema, place, (inner, known, there, name) =>
    ask({ value: inner, schema: known, place: there, before: insideBefore(before, schema, inner, name) }, problems),
  )
}

const insideBefore = (before: Before, schema: Schema, inner: unknown, name: string | number): Before =>
  typeof name === 'number' ? itemBefore(before, inner, schema) : fieldBefore(before, name, schema)

/** Evaluates all rules in a schema against a value. */
export function ruleProblems(value: unknown, schema: Schema, before: Before): readonly Problem[] {
  const problems: Problem[] = []
  ask({ value, schema, place: '', before }, problems)
  return problems
}
