/**
 * Reads the ConfigMaps and Secrets that Flux's `substituteFrom` and `valuesFrom` name. If one is missing, decides whether that is a mistake
 * or whether it is created outside the repository. A cluster is fully rendered if every Kustomization that Flux applies to it is in the
 * input and was built. Only then does it certainly lack an object that is not among the deployed ones.
 */

import { withoutHashSuffix } from '../../../links/names/near-misses.ts'
import { isSlip } from '../../../links/names/slips.ts'
import { textOfBase64 } from '../../../std/base64.ts'
import { jsonAtPath, jsonMapAt } from '../../../std/json-value.ts'
import { isWithin } from '../../../std/paths.ts'
import { type FluxMistake, missingObjectRule } from '../../findings/cluster/missing-object.ts'
import { isValuesRejection } from '../../findings/helm/helm-render.ts'
import { createFinding } from '../../findings/rule.ts'
import { SECRET_WRITERS } from '../../knowledge/secret-writers.ts'
import type { Doubt } from '../../model/findings/doubt.ts'
import { type Finding, placeText } from '../../model/findings/finding.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { kindOf, locationIn, nameOf, namespaceOf, pathText } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { type AbsenceVerdict, judgeAbsence } from '../absence/verdict.ts'
import { DECRYPTED_DUMMY_VALUE, isCiphertext } from '../files/sops.ts'
import type { RenderScope } from '../gitops/tool.ts'
import {
  type FluxReference,
  findDeclared,
  findDeployed,
  fluxObjectKey,
  guessDefinition,
  isAssumedByUser,
  isClusterFullyRendered,
  namespaceOfNamesake,
  optionalTextAt,
  referencedTitle,
  similarDeployedName,
} from './objects.ts'

/** Collects the findings, assumptions and doubts while one Kustomization or HelmRelease is rendered. */
export interface FluxDiagnostics {
  readonly findings: Finding[]
  readonly assumptions: Assumption[]
  readonly doubts: Doubt[]
}

/** The values by key. An encrypted value is undefined. */
export type DecodedData = ReadonlyMap<string, string | undefined>

export function decodedDataOf(manifest: Manifest): DecodedData {
  const entries = (field: string, decode: (text: string) => string): (readonly [string, string | undefined])[] =>
    Object.entries(jsonMapAt(manifest.object, field)).map(([key, value]) => {
      const text = isCiphertext(value) ? DECRYPTED_DUMMY_VALUE : decode(String(value ?? ''))
      return [key, text === DECRYPTED_DUMMY_VALUE || isCiphertext(text) ? undefined : text]
    })
  return new Map([
    ...entries('data', kindOf(manifest) === 'Secret' ? textOfBase64 : String),
    ...entries('stringData', String),
  ])
}

export const isOptionalReference = ({ from, path }: FluxReference): boolean =>
  jsonAtPath(from.object, ...path, 'optional') === true

/** The names of the Secrets that operators such as External Secrets create in the namespace of a reference to a Secret. */
function secretsCreatedByOperators({ deployed }: RenderScope, { kind, namespace }: FluxReference): readonly string[] {
  if (kind !== 'Secret') return []
  const createdName = (writer: Manifest): string | undefined =>
    optionalTextAt(writer, 'spec', 'target', 'name') ??
    optionalTextAt(writer, 'spec', 'destination', 'name') ??
    nameOf(writer)
  return SECRET_WRITERS.flatMap((writer) => deployed.ofKind(writer.kind))
    .filter((writer) => namespaceOf(writer) === namespace)
    .flatMap((writer) => createdName(writer) || [])
}

/** The name under which the object is deployed, if it is written with the referenced name and gets a prefix or a suffix. */
function nameAfterBuild(scope: RenderScope, reference: FluxReference): string | undefined {
  const writtenAt = new Set(findDeclared(scope, reference).map(({ place }) => placeText(place)))
  const renamed = scope.deployed
    .ofKind(reference.kind)
    .filter((manifest) => namespaceOf(manifest) === reference.namespace && nameOf(manifest)?.includes(reference.name))
    .find(({ place }) => writtenAt.has(placeText(place)))
  return renamed && nameOf(renamed)
}

/** Evidence that a missing object is a mistake. Without any, it may be created outside the repository. */
function evidenceOfMistake(scope: RenderScope, reference: FluxReference): FluxMistake | undefined {
  const { from, kind, name, namespace } = reference
  const written = secretsCreatedByOperators(scope, reference)
  if (written.includes(name)) return undefined
  const hasHash = (manifest: Manifest): boolean =>
    namespaceOf(manifest) === namespace && withoutHashSuffix(nameOf(manifest) ?? '') === name
  const generated = scope.deployed.ofKind(kind).find(hasHash)
  if (generated) return { type: 'hashed-name', name: nameOf(generated)! }
  const meant = nameAfterBuild(scope, reference) ?? similarDeployedName(scope, reference, written)
  if (meant) return { type: 'similar-name', name: meant }
  const elsewhere = namespaceOfNamesake(scope, reference)
  if (elsewhere !== undefined) return { type: 'other-namespace', namespace: elsewhere }
  // If `cluster.existing` lists objects of this kind, it is expected to list this one too.
  const isListComplete = scope.context.config.isSelfContained || listsKind(scope, kind)
  return isListComplete && isClusterFullyRendered(scope, from) ? { type: 'not-listed' } : undefined
}

/** Whether `cluster.existing` has an object of the kind. `context.existing` also holds those in the files of `cluster.assume`. */
function listsKind({ context: { config, existing } }: RenderScope, kind: string): boolean {
  const isAssumed = ({ place }: Manifest): boolean =>
    config.assumedPaths?.some(({ path }) => isWithin(place.file, path)) === true
  return config.existing !== undefined && existing.some((manifest) => kindOf(manifest) === kind && !isAssumed(manifest))
}

function verdictOn(
  scope: RenderScope,
  { from, kind, name }: FluxReference,
  mistake: FluxMistake | undefined,
): AbsenceVerdict {
  // Secrets are often created by hand, and objects that several namespaces need are often copied into them.
  const isOpenList = kind !== 'ConfigMap' || !isClusterFullyRendered(scope, from)
  return judgeAbsence({
    hasSlip:
      mistake?.type === 'similar-name' &&
      isClusterFullyRendered(scope, from) &&
      isSlip(name, mistake.name, { isUsed: true }),
    hasNearMiss: mistake !== undefined && mistake.type !== 'not-listed',
    isKnownAbsent: mistake?.type === 'not-listed',
    mayBeCreated: mistake?.type === 'other-namespace' || (mistake?.type === 'similar-name' && isOpenList),
  })
}

/** Whether the object is empty, so that something fills it in the cluster, or has a value or a whole file that SOPS encrypts. */
function hidesData(manifest: Manifest): boolean {
  const values = [...decodedDataOf(manifest).values()]
  return values.length === 0 || values.some((text) => text === undefined || /^sops:/m.test(text))
}

/** A file of `cluster.assume` or `cluster.existing` can supply the data that the repository hides. */
function withKnownData({ context }: RenderScope, deployed: Manifest): Manifest {
  const stated = context.existing.findLast((manifest) => fluxObjectKey(manifest) === fluxObjectKey(deployed))
  return stated && hidesData(deployed) && !hidesData(stated) ? stated : deployed
}

/** `absent` if Flux does without the object; `unknown` if it is assumed to exist outside the input. */
export function findData(
  scope: RenderScope,
  reference: FluxReference,
  diagnostics: FluxDiagnostics,
): Manifest | 'absent' | 'unknown' {
  const { from, path } = reference
  const deployed = findDeployed(scope, reference)
  if (deployed) return withKnownData(scope, deployed)
  if (isAssumedByUser(scope, reference)) return 'unknown'
  // If part of the cluster is unknown, the only definition in the input is probably the one that it gets.
  const definitions = isClusterFullyRendered(scope, from) ? [] : findDeclared(scope, reference)
  if (definitions.length === 1) {
    const definition = definitions[0]!
    const lacksValue = (finding: Finding): boolean =>
      (finding.rule === 'missing-key' && finding.place.file === from.place.file) ||
      finding.rule === 'unset-variable' ||
      isValuesRejection(finding)
    guessDefinition(scope, reference, definition, lacksValue)
    return definition
  }
  const mistake = isOptionalReference(reference) ? undefined : evidenceOfMistake(scope, reference)
  const verdict = verdictOn(scope, reference, mistake)
  if (mistake)
    diagnostics.findings.push(
      createFinding(missingObjectRule, locationIn(from, [...path, 'name']), {
        type: 'not-deployed-by-flux',
        field: pathText(path),
        kind: reference.kind,
        target: referencedTitle(reference),
        mistake,
        isAssumedToExist: verdict !== 'error',
      }),
    )
  const isAbsent =
    isOptionalReference(reference) && !secretsCreatedByOperators(scope, reference).includes(reference.name)
  const treatment = isAbsent ? 'They are optional and were left out.' : 'They were assumed to exist.'
  if (verdict !== 'error')
    diagnostics.assumptions.push({
      topic: 'objects',
      subject: referencedTitle(reference),
      message: `Flux reads values from these objects, which are not in the input. ${treatment}`,
      place: from.placeOf(path.map(String)),
    })
  return isAbsent ? 'absent' : 'unknown'
}
