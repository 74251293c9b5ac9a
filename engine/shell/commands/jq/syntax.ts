/** The syntax tree of a jq program. */
import type { Json } from './json.ts'

/** Names share one namespace: `map/1` is a function, `$x` a variable and `$*label-out` a label. */
export type Filter =
  | { readonly kind: 'identity' | 'everything' }
  | { readonly kind: 'value'; readonly value: Json }
  | { readonly kind: 'text'; readonly parts: readonly (string | Filter)[]; readonly format: string }
  | { readonly kind: 'format'; readonly name: string }
  | { readonly kind: 'index'; readonly operand: Filter; readonly key: Filter; readonly isOptional?: true }
  | {
      readonly kind: 'slice'
      readonly operand: Filter
      readonly from: Filter
      readonly to: Filter
      readonly isOptional?: true
    }
  | { readonly kind: 'iterate'; readonly operand: Filter; readonly isOptional?: true }
  | { readonly kind: 'negative'; readonly operand: Filter }
  | { readonly kind: 'list'; readonly operand?: Filter }
  | { readonly kind: 'object'; readonly entries: readonly Entry[] }
  | { readonly kind: 'pipe' | 'comma' | 'alternative' | 'and' | 'or'; readonly left: Filter; readonly right: Filter }
  | { readonly kind: 'binary'; readonly operator: string; readonly left: Filter; readonly right: Filter }
  | { readonly kind: 'assign'; readonly operator: string; readonly left: Filter; readonly right: Filter }
  | { readonly kind: 'if'; readonly condition: Filter; readonly then: Filter; readonly otherwise: Filter }
  | { readonly kind: 'try'; readonly body: Filter; readonly handler?: Filter }
  | { readonly kind: 'bind'; readonly source: Filter; readonly patterns: readonly Pattern[]; readonly body: Filter }
  | {
      readonly kind: 'reduce' | 'foreach'
      readonly source: Filter
      readonly patterns: readonly Pattern[]
      readonly start: Filter
      readonly update: Filter
      readonly extract?: Filter
    }
  | { readonly kind: 'define'; readonly definition: Definition; readonly rest: Filter }
  | { readonly kind: 'call'; readonly name: string; readonly args: readonly Filter[]; readonly at: number }
  | { readonly kind: 'variable'; readonly name: string; readonly at: number }
  | { readonly kind: 'label'; readonly name: string; readonly body: Filter }
  | { readonly kind: 'break'; readonly name: string; readonly at: number }

export interface Entry {
  readonly key: Filter
  readonly value: Filter
}

export type Pattern =
  | { readonly kind: 'variable'; readonly name: string }
  | { readonly kind: 'container'; readonly parts: readonly PatternPart[] }

export interface PatternPart {
  readonly key: Filter
  readonly value: Pattern
}

export interface Definition {
  readonly name: string
  readonly parameters: readonly string[]
  readonly body: Filter
}
