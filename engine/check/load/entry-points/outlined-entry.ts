/** Renders an entry point, in full or as an outline. See `model/outline.ts`. */
import { distinctBy } from '../../../std/lists.ts'
import { missingObjectRule } from '../../findings/cluster/missing-object.ts'
import type { Finding } from '../../model/finding.ts'
import type { Manifest } from '../../model/manifest.ts'
import type { Outline } from '../../model/outline.ts'
import { fluxObjectKey, referencedTitle, referencesAt } from '../flux/objects.ts'
import type { RenderedGitOpsObject } from '../gitops/tool.ts'
import { loadUnit, mayDefine, type WantedObject } from '../outline/outlines.ts'
import { type BaseScope, renderRecursively } from './follow.ts'

export interface RenderedEntry {
  readonly rendered: readonly RenderedGitOpsObject[]
  readonly outline?: Outline
}

/** The ConfigMaps and Secrets from which the Flux objects among `manifests` take values or variables, and which are not among them. */
export function missingDataObjects(manifests: readonly Manifest[]): readonly WantedObject[] {
  const present = new Set(manifests.map(fluxObjectKey))
  const references = manifests.flatMap((manifest) => [
    ...referencesAt(manifest, ['spec', 'valuesFrom']),
    ...referencesAt(manifest, ['spec', 'postBuild', 'substituteFrom']),
  ])
  const missing = references.filter((reference) => !present.has(referencedTitle(reference)))
  return distinctBy(missing, referencedTitle).flatMap(({ kind, name }) =>
    kind === 'ConfigMap' || kind === 'Secret' ? [{ kind, word: name }] : [],
  )
}

/** Flux renders nothing without such an object, and a deferred source may compute its name. */
const lacksObject = ({ rule, cause }: Finding): boolean =>
  rule === missingObjectRule.name || cause?.type === 'no-copy-source'

function needsDeferredObjects(written: readonly Manifest[], { rendered, outline }: Required<RenderedEntry>): boolean {
  const applications = rendered.flatMap((result) => result.applications)
  const missedApis = applications.flatMap(({ missedApiVersions = [] }) => missedApiVersions)
  const wanted = [
    ...missingDataObjects([...written, ...applications.flatMap(({ manifests }) => manifests)]),
    ...missedApis.map((api): WantedObject => ({ kind: 'CustomResourceDefinition', word: api.split('/')[0]! })),
  ]
  return (
    applications.some(({ findings }) => findings.some(lacksObject)) ||
    wanted.some((object) => mayDefine(outline, object))
  )
}

/** Each revision has its own manifests, so only their objects can be compared. */
const asPlainData = (answer: unknown): unknown =>
  Array.isArray(answer) ? answer.map((item) => item?.object ?? item) : answer

/** `answers` gets what is looked up in the rest of the input. */
function withRecordedLookups(scope: BaseScope, answers: Map<string, unknown>): BaseScope {
  function recorded<Answer>(key: string, answer: Answer): Answer {
    answers.set(key, answer)
    return answer
  }
  return {
    ...scope,
    declaredOfKind: (kind) => recorded(kind, scope.declaredOfKind(kind)),
    askDeclared: (key, question) => recorded(key, scope.askDeclared!(key, question)),
  }
}

/** @param manifests Those of the entry point. */
export function renderOrOutline(unit: string, manifests: readonly Manifest[], scope: BaseScope): RenderedEntry {
  const answers = new Map<string, unknown>()
  const { rendered, outline } = loadUnit(scope.context, unit, (context) => ({
    rendered: renderRecursively(manifests, { ...withRecordedLookups(scope, answers), context }),
  }))
  if (!outline) return { rendered }
  const isInsufficient = needsDeferredObjects(manifests, { rendered, outline })
  // An outline is not checked against its projects, but they may forbid a deferred object.
  const otherInputs = [manifests, scope.declaredOfKind('AppProject'), ...answers.values()].map(asPlainData)
  return { rendered, outline: { ...outline, otherInputs, isInsufficient } }
}
