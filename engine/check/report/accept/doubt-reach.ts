/** Decides whether what a doubt leaves unknown could make a finding false. The `Reach` of the doubt says what can be different. */

import { getOrCompute, lazy, memoizeByString } from '../../../std/cache.ts'
import { jsonMapAt, withoutKey } from '../../../std/json-value.ts'
import { isDanglingReference } from '../../findings/cluster/lack.ts'
import { notReadyRule } from '../../findings/cluster/not-ready.ts'
import { invalidManifestRule } from '../../findings/manifests/invalid-manifest.ts'
import { invalidYamlRule } from '../../findings/manifests/invalid-yaml.ts'
import { fileText } from '../../load/files/text.ts'
import { scalarFieldsIn } from '../../load/prepare/dummy-value-guesses.ts'
import { classifyImage } from '../../load/prepare/image-class.ts'
import type { Application } from '../../model/applications/application.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import type { Doubt, Reach } from '../../model/findings/doubt.ts'
import type { Finding, Place } from '../../model/findings/finding.ts'
import { builtInKindOf, kindOf, nameOf, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { writtenMetadata } from '../../model/objects/metadata.ts'
import { hasWords, mayBeLeftOut, mayChangeKey, mayRepairSyntax, reachesText } from './text-reach.ts'
import { type Changes, changesByUnknowns, type Field } from './unknown-values.ts'

/** Such a finding follows from the manifests, whatever their programs do, and it does not make `kubectl apply` fail. */
const isAboutLink = (finding: Finding): boolean => isDanglingReference(finding) || finding.isLint === true

/** Such a finding depends on no other object. */
const isRejection = ({ rule }: Finding): boolean => rule === invalidManifestRule.name || rule === invalidYamlRule.name

const mayPreventRejection = ({ only, paths }: Reach, { place }: Finding): boolean =>
  only !== 'applied-objects' && (paths?.includes(place.file) ?? true)

/** The fields to which nothing refers, and with which the API server compares no other field. */
const STANDS_ALONE =
  /(?:^|\/)(?:image|imagePullPolicy|replicas|host|env\/\d+\/value|(?:args|command|hosts)\/\d+|annotations\/.*)$|^(?:data|stringData)\//

/** These fields neither name a ConfigMap or Secret, nor give it a key. */
const NAMES_NO_KEY = /(?:^|\/)(?:labels|selector|ports|resources)\//

/** One stand-in behaves like another. */
const isStandInImage = ({ path, text }: Field): boolean =>
  path.at(-1) === 'image' && classifyImage(text, { unknownImages: 'stand-in', rules: [] }).type === 'stand-in'

/** A block of text has several lines, and an error of a mapping is reported at the key above. */
function isAtField({ place }: Finding, field: Field): boolean {
  const lastLine = field.place.line + field.text.split('\n').length - 1
  if (place.file === field.place.file && place.line >= field.place.line && place.line <= lastLine) return true
  const parent = field.manifest.placeOf(field.path.slice(0, -1))
  return place.file === parent.file && place.line === parent.line
}

function mayDependOn(finding: Finding, field: Field): boolean {
  const { path, manifest } = field
  if (isAtField(finding, field)) return true
  const standsAlone = STANDS_ALONE.test(path.join('/'))
  if (isRejection(finding)) {
    const isAboutOneValue = finding.cause.type === 'undecodable' || finding.cause.type === 'wrong-type'
    return !standsAlone && !isAboutOneValue && path[0] !== 'metadata' && titleOf(manifest) === finding.object
  }
  if (finding.rule === 'missing-key' && NAMES_NO_KEY.test(path.join('/'))) return false
  return !standsAlone || (!isAboutLink(finding) && !isStandInImage(field))
}

function dependsOnChanges(finding: Finding, changes: Changes | undefined): boolean {
  if (!changes) return true
  const { fields, reshaped } = changes
  if (isRejection(finding) ? reshaped.includes(finding.object!) : reshaped.length > 0) return true
  if (finding.isWrongKey) return false
  // A lint may compare any two fields, such as `replicas` and a disruption budget.
  const mayReadAnyField = !isRejection(finding) && !isDanglingReference(finding)
  return fields.some((field) => mayDependOn(finding, field) || (mayReadAnyField && !isStandInImage(field)))
}

/** If the objects name only one namespace, they find each other in any other too. */
function namesSeveralNamespaces({ manifests }: Application, fields: readonly Field[]): boolean {
  const own = manifests
    .filter((manifest) => builtInKindOf(manifest)?.namespaced)
    .map(({ object }) => writtenMetadata(object).namespace || 'default')
  const named = fields.filter(({ path }) => path.at(-1) === 'namespace').map(({ text }) => text)
  return new Set([...own, ...named]).size > 1
}

/** An application with the text of its files. */
interface ApplicationText {
  readonly application: Application
  readonly linesOf: (file: string) => readonly string[]
  readonly allFields: () => readonly Field[]
}

const lineAt = ({ linesOf }: ApplicationText, { file, line }: Place): string => linesOf(file)[line - 1] ?? ''

/** The source still has the placeholder for which the object has a dummy value. */
const writtenAt = (subject: ApplicationText, place: Place): string =>
  lineAt(subject, place)
    .slice(place.column - 1)
    .split(', ')[0]!

const keyAt = (subject: ApplicationText, place: Place): string => writtenAt(subject, place).split(':')[0]!

/** The versions of a CRD are left out, because their schemas are large. */
function fieldsOf(manifest: Manifest): readonly Field[] {
  const { object } = manifest
  const isCrd = kindOf(manifest) === 'CustomResourceDefinition'
  const listed = isCrd ? { ...object, spec: withoutKey(jsonMapAt(object, 'spec'), 'versions') } : object
  return scalarFieldsIn(listed).map((field) => ({ ...field, manifest, place: manifest.placeOf(field.path) }))
}

function reachesObject({ paths, names, resource }: Reach, manifest: Manifest): boolean {
  const kind = builtInKindOf(manifest)
  if (resource && kind && ![kindOf(manifest).toLowerCase(), kind.plural, ...(kind.shortNames ?? [])].includes(resource))
    return false
  return (paths?.includes(manifest.place.file) ?? true) && (names?.includes(nameOf(manifest) ?? '') ?? true)
}

function fieldsIn(subject: ApplicationText, reach: Reach): readonly Field[] {
  const { fields = [[]], only } = reach
  const candidates = subject.allFields().filter(({ manifest }) => reachesObject(reach, manifest))
  const texts = candidates.map(({ path, text, place }) => `${path.at(-1)}: ${text}\n${writtenAt(subject, place)}`)
  const files = [...new Set(candidates.map(({ manifest }) => manifest.place.file))]
  // Words that are in no field may be in a comment, the key of a mapping, or any file of a chart or a kustomization.
  const mayBeElsewhere = (words: readonly string[]): boolean =>
    subject.application.type !== 'manifests' ||
    files.some((file) => subject.linesOf(file).some((line) => hasWords(reach, line, words)))
  return fields.flatMap((words) => {
    const matches = candidates.filter((_, at) => hasWords(reach, texts[at]!, words))
    return matches.length === 0 && only !== 'applied-objects' && mayBeElsewhere(words) ? candidates : matches
  })
}

function dependsOnNamespace(subject: ApplicationText, finding: Finding, knowsOtherObjects: boolean): boolean {
  const { application, allFields } = subject
  const { place } = finding
  if (isRejection(finding)) return !finding.isWrongKey && /namespace/i.test(lineAt(subject, place))
  // The address `db.shop` names a namespace too, unlike the key `db.host`.
  const hasAddress =
    finding.rule !== 'missing-key' && /[a-z\d]\.[a-z]/.test(writtenAt(subject, place).replace(/^[^:]*: |\{\{.*/g, ''))
  if (knowsOtherObjects || hasAddress || namesSeveralNamespaces(application, allFields())) return true
  if (finding.rule === notReadyRule.name) return allFields().some(({ text }) => /\.svc\b/.test(text))
  return !isAboutLink(finding)
}

function mayRepairBuild(subject: ApplicationText, reach: Reach, { rule, place, message }: Finding): boolean {
  if (subject.application.type === 'helm') return true
  if (rule === invalidYamlRule.name) return mayRepairSyntax(reach, subject.linesOf(place.file), place)
  const changesOnlyImages = reach.fields?.every((words) => words.includes('image:') || words.includes('newTag:'))
  return !changesOnlyImages || /image|newTag/i.test(`${message} ${lineAt(subject, place)}`)
}

function mayRepairKey(subject: ApplicationText, reach: Reach, { place, object }: Finding): boolean {
  if (mayChangeKey(reach, keyAt(subject, place)) || mayBeLeftOut(reach, subject.linesOf(place.file), place)) return true
  if (reach.replacesLine && reachesText(reach, lineAt(subject, place))) return true
  // Another kind or version has other keys.
  const { apiVersion, kind } = subject.application.manifests.find((one) => titleOf(one) === object)?.object ?? {}
  const typeWords = `apiVersion ${apiVersion} kind ${kind}`.split(/\W+/)
  const isTypeWord = (word: string): boolean => word === '' || typeWords.includes(word)
  return (
    reach.fields?.some((words) => /\w/.test(words.join('')) && words.join(' ').split(/\W+/).every(isTypeWord)) ?? false
  )
}

/** Whether the finding may depend on something that `fieldsOf` does not list: a missing field, a node, or the schema of a CRD. */
function dependsOnUnlisted({ application, linesOf }: ApplicationText, reach: Reach, finding: Finding): boolean {
  const manifest = application.manifests.find((one) => titleOf(one) === finding.object)
  if (reach.only === 'applied-objects') {
    const mayBeScaled = manifest !== undefined && reachesObject(reach, manifest) && reachesText(reach, 'replicas:')
    return !isAboutLink(finding) && (mayBeScaled || /^no(?:des?)?$/.test(reach.resource ?? ''))
  }
  if (!manifest || !isRejection(finding)) return false
  if (kindOf(manifest) === 'CustomResourceDefinition')
    return linesOf(finding.place.file).some((line) => reachesText(reach, line))
  return reach.addsFields === true && reachesText(reach, finding.message)
}

/** @param knowsOtherObjects The check has objects of the cluster, which another namespace would bring within reach. */
export function reachTest(
  files: FileTree,
  application: Application,
  knowsOtherObjects: boolean,
): (doubt: Doubt, finding: Finding) => boolean {
  const subject: ApplicationText = {
    application,
    linesOf: memoizeByString((file) => fileText(files, file, 'scan').split('\n')),
    allFields: lazy(() => application.manifests.flatMap(fieldsOf)),
  }
  const reached = new Map<Reach, readonly Field[]>()
  const mayMatter = (reach: Reach, finding: Finding): boolean => {
    if (isRejection(finding) && !mayPreventRejection(reach, finding)) return false
    if (reach.only === 'namespace') return dependsOnNamespace(subject, finding, knowsOtherObjects)
    if (reach.only === 'exit-status') return !isAboutLink(finding)
    if (!(reach.fields || reach.names || reach.resource)) return true
    return dependsOnFields(reach, finding)
  }
  const dependsOnFields = (reach: Reach, finding: Finding): boolean => {
    if (finding.object === undefined) return mayRepairBuild(subject, reach, finding)
    if (finding.isWrongKey) return mayRepairKey(subject, reach, finding)
    if (dependsOnUnlisted(subject, reach, finding)) return true
    // Nothing refers to a value of a ConfigMap or Secret, but containers refer to its key.
    const isRenamed = ({ path, place }: Field): boolean =>
      /^(?:data|stringData)$/.test(path[0]!) &&
      [path.at(-1)!, keyAt(subject, place)].some((key) => mayChangeKey(reach, key))
    return getOrCompute(reached, reach, () => fieldsIn(subject, reach)).some(
      (field) => mayDependOn(finding, field) || (isAboutLink(finding) && isRenamed(field)),
    )
  }
  const tested = lazy(() => ({ changes: changesByUnknowns(application) }))
  return ({ reach }, finding) => {
    if (!reach) return true
    const isTestable =
      (reach.chartValues || reach.isReleaseName) &&
      application.manifests.some((manifest) => titleOf(manifest) === finding.object)
    return mayMatter(reach, finding) && (!isTestable || dependsOnChanges(finding, tested().changes))
  }
}
