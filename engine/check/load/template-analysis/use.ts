/**
 * The result of the analysis: a use is one place where a template reads a value, with how it reads it and its guards, which are the `if`, `with`
 * and `range` conditions around it.
 */
import type { JsonValue } from '../../../std/json-value.ts'
import type { ValuePath } from '../../model/findings/values-candidate.ts'

/** In a path: every item of a list, or any key of a map, as in `range` or in `index` with a computed key. */
export const ANY_KEY = '*'

/** When a part of a template runs. Paths start at the top of the root chart's values, and may contain `ANY_KEY`. */
export type Condition =
  | { readonly type: 'truthy'; readonly path: ValuePath }
  | { readonly type: 'equal'; readonly path: ValuePath; readonly value: JsonValue }
  /** `.Capabilities.APIVersions.Has`. */
  | { readonly type: 'capability'; readonly apiVersion: string }
  | { readonly type: 'not'; readonly of: Condition }
  | { readonly type: 'and' | 'or'; readonly of: readonly Condition[] }
  /** The analysis cannot tell. */
  | { readonly type: 'unknown' }

export type ValueUsage =
  /** Only whether it is empty or present matters: `if`, `with`, `not`, `empty`, `hasKey`, `len`, `kindIs`. */
  | { readonly type: 'tested' }
  /** `eq`, `ne`, `has` with a literal list, `lt` and the like. `literals` is empty if the other side is computed. */
  | { readonly type: 'compared'; readonly literals: readonly JsonValue[] }
  /**
   * `hasKey` is set if the loop declares a variable for the key or index. Reads of the items have `ANY_KEY` in their
   * path.
   */
  | { readonly type: 'ranged'; readonly hasKey: boolean }
  /** Written as text, or passed to a function of strings or numbers. */
  | { readonly type: 'printed' }
  /** Everything below it is read: `toYaml`, `toJson`, or a function whose result the analysis does not follow. */
  | { readonly type: 'whole' }
  | { readonly type: 'required' }

/** Where a value is written in a manifest. */
export interface ManifestField {
  /** The literal `kind` of the document, if it has one. */
  readonly kind: string | undefined
  /** The YAML keys around the value, outermost first, with `ANY_KEY` for a list item or a computed key. */
  readonly keys: readonly string[]
}

export interface TemplatePlace {
  /** As Helm reports it: `web/templates/service.yaml`, `web/charts/db/templates/_helpers.tpl`. */
  readonly template: string
  readonly line: number
}

/** One way to reach the body or the `else` of an `if`, `with` or `range`. */
export type BranchEntry = Pick<ValueUse, 'renderedTemplate' | 'guards'>

export interface ValueUse {
  /** From the top of the root chart's values. A subchart's `.Values.global.x` is `global.x`. */
  readonly path: ValuePath
  readonly place: TemplatePlace
  /** The template file that was being rendered. It differs from `place.template` inside a named template. */
  readonly renderedTemplate: string
  /** All of them hold where the value is read, outermost first. The conditions of a dependency come first. */
  readonly guards: readonly Condition[]
  readonly usage: ValueUsage
  /** The functions that the value passed through, in order: `['toYaml', 'nindent']`, `['tpl']`, `['int']`. */
  readonly functions: readonly string[]
  /** Set if the value is written to the output and the analysis can tell where. */
  readonly target?: ManifestField
}
