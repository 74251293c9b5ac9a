/**
 * Tells from the text of a source whether one of its objects may pass values to a chart or a template, as a HelmChart of k3s does. Such
 * an object decides what is masked in the results of all applications (see `secrets/inline-values.ts`), so it must be rendered.
 */
import { VALUE_FIELDS } from '../secrets/inline-values.ts'

/** A key of YAML or JSON, or the path of a JSON patch. */
const KEY_OR_PATH = /(?:^|[{,]|\}\})[ \t-]*["']?(\w+)["']?:|(?<![\w/])\/(spec\/[\w/]+)/gm

/** The `values` of a label selector, and an empty list of them. */
const SELECTOR_VALUES = /\boperator\W+(?:Not)?In\W+values\b|\bvalues"?: *\[\]/g

const IS_CRD = /^kind: CustomResourceDefinition\b/m

/** Nesting is ignored, because a template or a patch may put any key under any other. */
export function keysIn(texts: readonly string[]): ReadonlySet<string> {
  const documents = texts.flatMap((text) => text.split(/^---/m)).filter((document) => !IS_CRD.test(document))
  const matches = documents.flatMap((document) => [...document.replace(SELECTOR_VALUES, '').matchAll(KEY_OR_PATH)])
  return new Set(matches.flatMap(([, key, path]) => key ?? path!.split('/')))
}

export const mayPassValues = (...keySets: readonly ReadonlySet<string>[]): boolean =>
  VALUE_FIELDS.some((field) => field.every((key) => keySets.some((keys) => keys.has(key))))
