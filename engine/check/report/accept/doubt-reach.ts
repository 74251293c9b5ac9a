/** Decides whether what a doubt leaves unknown could make a finding false. The `Reach` of the doubt says what can be different. */

import { getOrCompute, lazy } from '../../../std/cache.ts'
import { isAboutLack } from '../../findings/cluster/lack.ts'
import { noEndpointsRule } from '../../findings/cluster/no-endpoints.ts'
import { notReadyRule } from '../../findings/cluster/not-ready.ts'
import { invalidManifestRule } from '../../findings/manifests/invalid-manifest.ts'
import { invalidYamlRule } from '../../findings/manifests/invalid-yaml.ts'
import { fileText } from '../../load/files/text.ts'
import { classifyImage } from '../../load/prepare/image-class.ts'
import { type ScalarField, scalarFieldsIn } from '../../load/prepare/stand-in-guesses.ts'
import type { Application } from '../../model/application.ts'
import type { Doubt, Reach } from '../../model/doubt.ts'
import type { FileTree } from '../../model/file-tree.ts'
import type { Finding, Place } from '../../model/finding.ts'
import { builtInKindOf, kindOf, nameOf, titleOf } from '../../model/identity.ts'
import type { Manifest } from '../../model/manifest.ts'
import { writtenMetadata } from '../../model/metadata.ts'

interface Field extends ScalarField {
  readonly manifest: Manifest
  readonly place: Place
}

export const isDanglingReference = (finding: Finding): boolean =>
  isAboutLack(finding) || finding.rule === noEndpointsRule.name || finding.rule.startsWith('missing-')

/** Such a finding follows from the manifests, whatever their programs do, and it does not make `kubectl apply` fail. */
const isAboutLink = (finding: Finding): boolean => isDanglingReference(finding) || finding.isLint === true

/** Such a finding depends on no other object. */
const isRejection = ({ rule }: Finding): boolean => rule === invalidManifestRule.name || rule === invalidYamlRule.name

const mayPreventRejection = ({ only, paths }: Reach, { place }: Finding): boolean =>
  only !== 'applied-objects' && (paths?.includes(place.file) ?? true)

const mayChangeKey = ({ fields }: Reach, key: string): boolean =>
  fields?.flat().some((word) => key.includes(word)) ?? true

/** The fields to which nothing refers, and with which the API server compares no other field. */
const STANDS_ALONE =
  /(?:^|\/)(?:image|imagePullPolicy|replicas|host|env\/\d+\/value|(?:args|command|hosts)\/\d+|annotations\/.*)$|^(?:data|stringData)\//

/** A block of text has several lines, and an error of a mapping is reported at the key above. */
function isAtField({ place }: Finding, field: Field): boolean {
  const lastLine = field.place.line + field.text.split('\n').length - 1
  if (place.file === field.place.file && place.line >= field.place.line && place.line <= lastLine) return true
  const parent = field.manifest.placeOf(field.path.slice(0, -1))
  return place.file === parent.file && place.line === parent.line
}

function mayDependOn(finding: Finding, field: Field): boolean {
  const { path, text, manifest } = field
  if (isAtField(finding, field)) return true
  const standsAlone = STANDS_ALONE.test(path.join('/'))
  if (isRejection(finding)) {
    const isAboutOneValue = finding.cause.type === 'undecodable' || finding.cause.type === 'wrong-type'
    return !standsAlone && !isAboutOneValue && path[0] !== 'metadata' && titleOf(manifest) === finding.object
  }
  if (!standsAlone) return true
  // One stand-in behaves like another.
  const isStandIn =
    path.at(-1) === 'image' && classifyImage(text, { unknownImages: 'stand-in', rules: [] }).type === 'stand-in'
  return !isAboutLink(finding) && !isStandIn
}

/** If the objects name only one namespace, they find each other in any other too. */
function namesSeveralNamespaces({ manifests }: Application, fields: readonly Field[]): boolean {
  const own = manifests
    .filter((manifest) => builtInKindOf(manifest)?.namespaced)
    .map(({ object }) => writtenMetadata(object).namespace || 'default')
  const named = fields.filter(({ path }) => path.at(-1) === 'namespace').map(({ text }) => text)
  return new Set([...own, ...named]).size > 1
}

/** @param knowsOtherObjects The check has objects of the cluster, which another namespace would bring within reach. */
export function reachTest(
  files: FileTree,
  application: Application,
  knowsOtherObjects: boolean,
): (doubt: Doubt, finding: Finding) => boolean {
  const lines = new Map<string, readonly string[]>()
  const lineAt = ({ file, line }: Place): string =>
    getOrCompute(lines, file, () => fileText(files, file, 'scan').split('\n'))[line - 1] ?? ''
  // The source still has the placeholder for which the object has a stand-in.
  const writtenAt = (place: Place): string =>
    lineAt(place)
      .slice(place.column - 1)
      .split(', ')[0]!
  const allFields = lazy((): readonly Field[] =>
    application.manifests
      .filter((manifest) => kindOf(manifest) !== 'CustomResourceDefinition')
      .flatMap((manifest) =>
        scalarFieldsIn(manifest.object).map((field) => ({ ...field, manifest, place: manifest.placeOf(field.path) })),
      ),
  )
  const fieldsIn = ({ paths, names, fields = [[]] }: Reach): readonly Field[] => {
    const candidates = allFields().filter(
      ({ manifest }) =>
        (paths?.includes(manifest.place.file) ?? true) && (names?.includes(nameOf(manifest) ?? '') ?? true),
    )
    const texts = candidates.map(({ path, text, place }) => `${path.at(-1)}: ${text}\n${writtenAt(place)}`)
    const matches = fields.map((words) =>
      candidates.filter((_, at) => words.every((word) => texts[at]!.includes(word))),
    )
    // Words that are in no field may be in a comment, a kustomization or the key of a mapping.
    return matches.some(({ length }) => length === 0) ? candidates : matches.flat()
  }
  const reached = new Map<Reach, readonly Field[]>()

  const dependsOnNamespace = (finding: Finding): boolean => {
    if (isRejection(finding)) return !finding.isWrongKey && /namespace/i.test(lineAt(finding.place))
    // The address `db.shop` names a namespace too.
    const hasAddress = /[a-z\d]\.[a-z]/.test(writtenAt(finding.place).replace(/^[^:]*: |\{\{.*/g, ''))
    if (knowsOtherObjects || hasAddress || namesSeveralNamespaces(application, allFields())) return true
    if (finding.rule === notReadyRule.name) return allFields().some(({ text }) => /\.svc\b/.test(text))
    return !isAboutLink(finding)
  }

  return ({ reach }, finding) => {
    if (!reach) return true
    if (isRejection(finding) && !mayPreventRejection(reach, finding)) return false
    if (reach.only === 'namespace') return dependsOnNamespace(finding)
    if (reach.only === 'exit-status') return !isAboutLink(finding)
    if (finding.object === undefined || !(reach.fields || reach.names)) return true
    if (finding.isWrongKey) return mayChangeKey(reach, `${writtenAt(finding.place).split(':')[0]}:`)
    return getOrCompute(reached, reach, () => fieldsIn(reach)).some((field) => mayDependOn(finding, field))
  }
}
