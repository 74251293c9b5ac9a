/** Tells what an outline may lack. See `model/files/outline.ts`. */
import { lazyTable, memoize } from '../../../std/cache.ts'
import type { Application } from '../../model/applications/application.ts'
import type { DeferredSource, Outline } from '../../model/files/outline.ts'

export const outlinesOf = (applications: readonly Application[]): readonly Outline[] => [
  ...new Set(applications.flatMap(({ outline }) => outline ?? [])),
]

/** An object that is looked for. Its definition would contain `word`, such as its name or its API group. */
export interface WantedObject {
  readonly kind: keyof typeof DEFINITIONS
  readonly word?: string
}

const sourceMentions = ({ texts }: DeferredSource, word: string): boolean => texts.some((text) => text.includes(word))

export const mentions = ({ deferred }: Outline, word: string): boolean =>
  deferred.some((source) => sourceMentions(source, word))

/** What the text of a source contains if it defines an object of the kind. */
const DEFINITIONS = {
  ConfigMap: /kind\W+ConfigMap\b|configMapGenerator/i,
  CustomResourceDefinition: /kind\W+CustomResourceDefinition\b/,
  Namespace: /kind\W+Namespace\b/,
  NetworkPolicy: /kind\W+NetworkPolicy\b/,
  Secret: /kind\W+Secret\b/,
  StorageClass: /kind\W+StorageClass\b/,
}

/** Many objects are looked for, and few sources define any of their kind. */
const sourcesByKind = memoize(({ deferred }: Outline) =>
  lazyTable((kind: WantedObject['kind']) =>
    deferred.filter(({ texts }) => texts.some((text) => DEFINITIONS[kind].test(text))),
  ),
)

const NAME_AFFIX = /name(?:Prefix|Suffix)\W+(\w+)/gi

/** With `namePrefix: tenant-`, kustomize builds `tenant-settings` from `settings`. */
const mayComposeName = ({ texts }: DeferredSource, name: string): boolean =>
  texts.some((text) => [...text.matchAll(NAME_AFFIX)].some(([, affix]) => name.includes(affix!)))

export const mayDefine = (outline: Outline, { kind, word = '' }: WantedObject): boolean =>
  sourcesByKind(outline)(kind).some(
    (source) => sourceMentions(source, word) || (kind === 'ConfigMap' && mayComposeName(source, word)),
  )
