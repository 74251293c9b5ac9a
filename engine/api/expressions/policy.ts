/**
 * Compiles the CEL expressions of an admission policy. Validation reports the compile errors, and admission runs the
 * programs.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/admission/plugin/{cel,policy}, pkg/apis/admissionregistration/validation
 */
import { isUnreadable, type Program } from '../../lang/cel/cel.ts'
import { BOOL, DYN, listOf, objectType, type Type, typeOf, typeText } from '../../lang/cel/types.ts'
import type { Problem } from '../problem.ts'
import type {
  MatchCondition,
  MutatingAdmissionPolicySpec,
  ValidatingAdmissionPolicySpec,
  Variable,
} from '../types.generated.ts'
import { invalid } from '../validate/problems.ts'
import { ADMISSION } from './admission-scope.ts'
import { type Compiled, compile } from './language.ts'

export type PolicySpec = ValidatingAdmissionPolicySpec & MutatingAdmissionPolicySpec

type Names = Readonly<Record<string, Type>>

const STRING = typeOf('string')

/** A type's name in error messages. */
const calledType = (type: Type): string => ({ null: 'null_type' })[type.name] ?? typeText(type)

const isOf = (type: Type, wanted: readonly Type[]): boolean => wanted.some((one) => typeText(one) === typeText(type))

/** The compile error or result type error, if any. */
function objection(compiled: Compiled, wanted: readonly Type[]): string | undefined {
  if (isUnreadable(compiled)) return `compilation failed: ${compiled.problem}`
  if (isOf(compiled.type, wanted) || wanted.length === 0) return undefined
  const names = wanted.map(calledType)
  const which = names.length === 1 ? names[0] : `one of [${names.join(' ')}]`
  return `must evaluate to ${which} but got ${calledType(compiled.type)}`
}

/** A compiled expression and its field path in the policy. */
export interface Expression {
  readonly path: string
  readonly text: string
  readonly program: Program | undefined
  readonly problem: Problem | undefined
  /** The compile error, if any. */
  readonly unreadable?: string
}

interface Wanted {
  readonly path: string
  readonly text: string | undefined
  readonly types: readonly Type[]
  readonly names: Names
  readonly objects?: (name: string) => Type | undefined
}

function read({ path, text = '', types, names, objects }: Wanted): Expression {
  if (text.trim() === '') return { path, text, program: undefined, problem: undefined }
  const compiled = compile(text, { variables: names, ...(objects && { objects }) })
  const why = objection(compiled, types)
  if (why === undefined) return { path, text, program: compiled as Program, problem: undefined }
  const unreadable = isUnreadable(compiled) && { unreadable: compiled.problem }
  return { path, text, program: undefined, problem: invalid(path, text, why), ...unreadable }
}

const ANY_FIELDS = (name: string): Type => ({ name, field: () => DYN })

const PATCH = objectType('JSONPatch', { op: STRING, path: STRING, from: STRING, value: DYN })

const madeObjects = (name: string): Type | undefined =>
  name === 'JSONPatch' ? PATCH : /^Object(?:\.|$)/.test(name) ? ANY_FIELDS(name) : undefined

export const conditionsOf = (
  conditions: readonly MatchCondition[] | undefined,
  path: string,
  names: Names = ADMISSION,
): readonly Expression[] =>
  (conditions ?? []).map(({ expression }, index) =>
    read({ path: `${path}[${index}].expression`, text: expression, types: [BOOL], names }),
  )

export interface NamedExpression extends Expression {
  readonly name: string
}

export interface ReadPolicy {
  readonly conditions: readonly Expression[]
  readonly variables: readonly NamedExpression[]
  readonly validations: readonly (Expression & { readonly message: Expression })[]
  readonly annotations: readonly Expression[]
  readonly mutations: readonly Expression[]
}

/** Each variable can use earlier ones. One that fails to compile has type dyn. */
function variablesOf(variables: readonly Variable[], names: Names): readonly [readonly NamedExpression[], Names] {
  const known: Record<string, Type> = {}
  const all = variables.map(({ name, expression }, index) => {
    const inside = { ...names, variables: objectType('kubernetes.variables', { ...known }) }
    const found = read({ path: `spec.variables[${index}].expression`, text: expression, types: [], names: inside })
    if (/^[A-Za-z_]\w*$/.test(name) && expression) known[name] = found.program?.type ?? DYN
    return { ...found, name }
  })
  return [all, variables.length > 0 ? { ...names, variables: objectType('kubernetes.variables', known) } : names]
}

const withoutAuthorizer = ({ authorizer: _, ...names }: Names): Names => names

export function readPolicy(spec: PolicySpec, given: Names = ADMISSION): ReadPolicy {
  const names = spec.paramKind ? { params: DYN, ...given } : given
  const [variables, inside] = variablesOf(spec.variables ?? [], names)
  const at = (path: string, text: string | undefined, types: readonly Type[], known = inside) =>
    read({ path: `spec.${path}`, text, types, names: known })
  const made = (path: string, text: string | undefined, type: Type) =>
    read({ path: `spec.mutations${path}`, text, types: [type], names: inside, objects: madeObjects })
  return {
    conditions: conditionsOf(spec.matchConditions, 'spec.matchConditions', names),
    variables,
    validations: (spec.validations ?? []).map(({ expression, messageExpression }, index) => ({
      ...at(`validations[${index}].expression`, expression, [BOOL]),
      message: at(`validations[${index}].messageExpression`, messageExpression, [STRING], withoutAuthorizer(inside)),
    })),
    annotations: (spec.auditAnnotations ?? []).map(({ valueExpression }, index) =>
      at(`auditAnnotations[${index}].valueExpression`, valueExpression, [STRING, typeOf('null')]),
    ),
    mutations: (spec.mutations ?? []).map(({ patchType, applyConfiguration, jsonPatch }, index) =>
      patchType === 'JSONPatch'
        ? made(`[${index}].jsonPatch.expression`, jsonPatch?.expression, listOf(PATCH))
        : made(`[${index}].applyConfiguration.expression`, applyConfiguration?.expression, typeOf('Object')),
    ),
  }
}
