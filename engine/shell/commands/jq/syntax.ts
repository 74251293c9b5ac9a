/** The syntax tree of a jq program. */
import type { Json } from './json.ts'

/** Names share one namespace: `map/1` is a function, `$x` a variable and `$*label-out` a label. */
export type Filter =
  | { readonly is: 'identity' | 'everything' }
  | { readonly is: 'value'; readonly value: Json }
  | { readonly is: 'text'; readonly parts: readonly (string | Filter)[]; readonly format: string }
  | { readonly is: 'format'; readonly name: string }
  | { readonly is: 'index'; readonly of: Filter; readonly key: Filter; readonly isOptional?: true }
  | {
      readonly is: 'slice'
      readonly of: Filter
      readonly from: Filter
      readonly to: Filter
      readonly isOptional?: true
    }
  | { readonly is: 'iterate'; readonly of: Filter; readonly isOptional?: true }
  | { readonly is: 'negative'; readonly of: Filter }
  | { readonly is: 'list'; readonly of?: Filter }
  | { readonly is: 'object'; readonly entries: readonly Entry[] }
  | { readonly is: 'pipe' | 'comma' | 'alternative' | 'and' | 'or'; readonly left: Filter; readonly right: Filter }
  | { readonly is: 'binary'; readonly operator: string; readonly left: Filter; readonly right: Filter }
  | { readonly is: 'assign'; readonly operator: string; readonly left: Filter; readonly right: Filter }
  | { readonly is: 'if'; readonly condition: Filter; readonly then: Filter; readonly otherwise: Filter }
  | { readonly is: 'try'; readonly body: Filter; readonly handler?: Filter }
  | { readonly is: 'bind'; readonly source: Filter; readonly patterns: readonly Pattern[]; readonly body: Filter }
  | {
      readonly is: 'reduce' | 'foreach'
      readonly source: Filter
      readonly patterns: readonly Pattern[]
      readonly start: Filter
      readonly update: Filter
      readonly extract?: Filter
    }
  | { readonly is: 'define'; readonly definition: Definition; readonly rest: Filter }
  | { readonly is: 'call'; readonly name: string; readonly args: readonly Filter[]; readonly at: number }
  | { readonly is: 'variable'; readonly name: string; readonly at: number }
  | { readonly is: 'label'; readonly name: string; readonly body: Filter }
  | { readonly is: 'break'; readonly name: string; readonly at: number }

export interface Entry {
  readonly key: Filter
  readonly value: Filter
}

export type Pattern =
  | { readonly is: 'variable'; readonly name: string }
  | { readonly is: 'container'; readonly parts: readonly PatternPart[] }

export interface PatternPart {
  readonly key: Filter
  readonly value: Pattern
}

export interface Definition {
  readonly name: string
  readonly parameters: readonly string[]
  readonly body: Filter
}
