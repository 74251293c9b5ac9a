/** The syntax tree of an awk program. */

export type Target =
  | { readonly kind: 'variable'; readonly name: string }
  | { readonly kind: 'field'; readonly index: Expression }
  | { readonly kind: 'element'; readonly name: string; readonly index: readonly Expression[] }

export type Expression =
  | Target
  | { readonly kind: 'constant'; readonly value: number | string }
  | { readonly kind: 'regexp'; readonly source: string }
  /** `operator` is empty for a plain assignment. */
  | { readonly kind: 'assign'; readonly target: Target; readonly operator: string; readonly value: Expression }
  | { readonly kind: 'increment'; readonly target: Target; readonly by: number; readonly isPrefix: boolean }
  | { readonly kind: 'unary'; readonly operator: string; readonly operand: Expression }
  /** The operator of a concatenation is a space. */
  | { readonly kind: 'binary'; readonly operator: string; readonly left: Expression; readonly right: Expression }
  | { readonly kind: 'choice'; readonly condition: Expression; readonly yes: Expression; readonly no: Expression }
  | { readonly kind: 'in'; readonly index: readonly Expression[]; readonly name: string }
  | { readonly kind: 'builtin' | 'call'; readonly name: string; readonly args: readonly Expression[] }
  | { readonly kind: 'getline'; readonly target: Target | undefined; readonly from: Redirection | undefined }

export interface Redirection {
  readonly operator: '<' | '>' | '>>' | '|'
  /** The file or the command. */
  readonly name: Expression
}

export type Jump = 'next' | 'nextfile' | 'exit' | 'break' | 'continue' | 'return'

export type Statement =
  | { readonly kind: 'expression'; readonly value: Expression }
  | { readonly kind: 'print' | 'printf'; readonly args: readonly Expression[]; readonly into: Redirection | undefined }
  | { readonly kind: 'block'; readonly body: readonly Statement[] }
  | { readonly kind: 'if'; readonly condition: Expression; readonly yes: Statement; readonly no: Statement | undefined }
  /** `while`, `do` and `for (;;)`. */
  | {
      readonly kind: 'loop'
      readonly condition: Expression | undefined
      readonly body: Statement
      readonly first?: Statement | undefined
      readonly next?: Statement | undefined
      readonly atLeastOnce?: boolean
    }
  | { readonly kind: 'each'; readonly variable: Target; readonly name: string; readonly body: Statement }
  | { readonly kind: 'delete'; readonly name: string; readonly index: readonly Expression[] | undefined }
  | { readonly kind: 'jump'; readonly to: Jump; readonly value: Expression | undefined }

export interface Rule {
  readonly pattern: Expression | undefined
  /** The end of a range `/a/,/b/`. */
  readonly until: Expression | undefined
  readonly action: Statement
}

export interface UserFunction {
  readonly parameters: readonly string[]
  readonly body: Statement
}

export interface Program {
  readonly begin: readonly Statement[]
  readonly rules: readonly Rule[]
  readonly end: readonly Statement[]
  readonly functions: ReadonlyMap<string, UserFunction>
}

/** The built-in functions, with their minimum and maximum numbers of arguments. */
export const ARITIES = {
  atan2: [2, 2],
  close: [1, 1],
  cos: [1, 1],
  exp: [1, 1],
  fflush: [0, 1],
  gsub: [2, 3],
  index: [2, 2],
  int: [1, 1],
  length: [0, 1],
  log: [1, 1],
  match: [2, 2],
  rand: [0, 0],
  sin: [1, 1],
  split: [2, 3],
  sprintf: [1, Number.POSITIVE_INFINITY],
  sqrt: [1, 1],
  srand: [0, 1],
  strftime: [0, 3],
  sub: [2, 3],
  substr: [2, 3],
  system: [1, 1],
  systime: [0, 0],
  tolower: [1, 1],
  toupper: [1, 1],
} as const

export type BuiltinName = keyof typeof ARITIES

export const isBuiltin = (name: string): name is BuiltinName => Object.hasOwn(ARITIES, name)

export const isTarget = (expression: Expression): expression is Target =>
  expression.kind === 'variable' || expression.kind === 'field' || expression.kind === 'element'

/** `$0` */
export const RECORD: Target = { kind: 'field', index: { kind: 'constant', value: 0 } }
