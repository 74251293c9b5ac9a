/**
 * Knows which values are secret, by their origin: a value is secret if it comes from a Secret or ends up in one, whole or as a part.
 * What a value or its key looks like can only add to that (`credentials.ts`).
 *
 * Masking replaces each secret in a text with `MASK`. The copies of a secret are the texts by which it is recognised: its value, its
 * parts and their encodings. `maskInputs` returns all data that masking depends on, for the key of a cached result.
 */

import type { Chart } from '../../../helm/chart/chart.ts'
import { withoutHashSuffix } from '../../../links/names/near-misses.ts'
import { lazy, memoizeByString } from '../../../std/cache.ts'
import { isMap } from '../../../std/json-value.ts'
import { unique } from '../../../std/lists.ts'
import { substringTest } from '../../../std/substring-test.ts'
import { builtInKindOf, kindOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { isShortWord, MASK, type PublicWords, type ReleaseOrigin, type Secrets } from '../../model/objects/secrets.ts'
import {
  allValuesOf,
  defaultKeysOf,
  defaultsInSecrets,
  destinationsOf,
  userValuesInSecrets,
  userValuesOf,
  type ValueDestinations,
} from './chart-values.ts'
import { copiesOf, isConstant, isDistinctive } from './copies.ts'
import { withoutUrlCredentials } from './credentials.ts'
import { secretsInImages } from './in-images.ts'
import { chartValuesOf, inlineVariablesOf, valuesSourcesOf } from './inline-values.ts'
import { isInKubernetesName } from './kubernetes-names.ts'
import { isPublicAddress, publicServicesOf } from './public-addresses.ts'
import { publicNamePartsIn, publicNameTest } from './public-names.ts'
import { maskAroundKeys, referencedKeysIn } from './referenced-keys.ts'
import { asWholeValue, copyReplacer } from './replace-copies.ts'
import { entryOfScalar, isKeyWithValue, type SecretEntry, secretDataIn } from './secret-data.ts'

export interface SecretOrigins {
  readonly manifests: readonly Manifest[]
  readonly releases?: () => readonly ReleaseOrigin[]
  /** Those of the releases without secrets that are not among `releases`. */
  readonly publicWords?: readonly PublicWords[]
  /** Data of Secrets that is in none of the manifests, such as the files of a Check's steps. */
  readonly entries?: () => readonly SecretEntry[]
  /** See `publicHostsOf`. */
  readonly publicHosts?: (isWanted: (host: string) => boolean) => readonly string[]
}

const isCustom = (manifest: Manifest): boolean =>
  builtInKindOf(manifest) === undefined && kindOf(manifest) !== 'CustomResourceDefinition'

/** The values in Secrets, including Secrets that are embedded in custom resources. No other built-in kind is searched. */
export const dataOfSecrets = (manifests: readonly Manifest[]): readonly SecretEntry[] =>
  manifests
    .filter((manifest) => kindOf(manifest) === 'Secret' || isCustom(manifest))
    .flatMap(({ object }) => secretDataIn(object))

/** Values are compared without line breaks, because Flux removes those of a variable. */
const inOneLine = (text: string): string => text.replace(/[\r\n]/g, '').trim()

/** Returns a test of whether a value is all or part of one of the entries. */
function partTest(entries: readonly SecretEntry[]): (text: string) => boolean {
  // The tokens of all ServiceAccounts hold the same certificates, which are searched once.
  const contains = substringTest(
    unique(entries.map(({ text }) => text))
      .map(inOneLine)
      .join('\n'),
  )
  // The environments of a repository repeat most of their values.
  const matchesOf = memoizeByString((text) => Number(contains(inOneLine(text))))
  return (text) => matchesOf(text) > 0
}

const isMaskable = (entry: SecretEntry): boolean => isDistinctive(entry) && copiesOf(entry).length > 0

function secretValuesOf(release: ReleaseOrigin): readonly SecretEntry[] {
  const data = dataOfSecrets(release.manifests ?? [])
  // The analysis of the chart is needless if no value could be masked, as with `2`, `true` or `ClusterIP`.
  const traced = userValuesOf(release).map(entryOfScalar).some(isMaskable) ? userValuesInSecrets(release) : []
  if (data.length === 0) return traced
  const isInData = partTest(data)
  const found = allValuesOf(release).filter(({ text }) => isInData(text))
  return [...found.map(entryOfScalar), ...traced, ...defaultsInSecrets(release.chart)]
}

/** The values of charts and the variables that end up in the data of Secrets. */
function inputsOfSecretData(
  data: readonly SecretEntry[],
  { manifests, releases }: SecretOrigins,
): readonly SecretEntry[] {
  const isInData = partTest(data)
  const objects = data.length === 0 ? [] : manifests.filter(isCustom).map(({ object }) => object)
  // A release in one corner of a repository has many short words in common with the Secrets of the others.
  const chartValues = objects.flatMap(chartValuesOf).filter(({ text }) => !isShortWord(text))
  const inlineSecrets = [...chartValues, ...objects.flatMap(inlineVariablesOf)].filter(({ text }) => isInData(text))
  return [...(releases?.() ?? []).flatMap(secretValuesOf), ...inlineSecrets].filter(isDistinctive)
}

/** The keys of the data of Secrets or ConfigMaps. Messages name them, and a configuration file in a Secret may mention them. */
const keysOfData = (manifests: readonly Manifest[], kind: string): readonly string[] =>
  manifests
    .filter((manifest) => kindOf(manifest) === kind)
    .flatMap(({ object }) => [object.data, object.stringData].filter(isMap))
    .flatMap((data) => Object.keys(data).filter((key) => isKeyWithValue(key, data[key])))

/** Returns a test of whether a word is the name of a key of a ConfigMap or a chart. */
function keyWordTest({ manifests, releases, publicWords = [] }: SecretOrigins): (text: string) => boolean {
  const charts = (): readonly Chart[] => unique((releases?.() ?? []).map(({ chart }) => chart))
  const keysOfCharts = (): readonly string[] => [
    ...charts().flatMap(defaultKeysOf),
    ...publicWords.flatMap(({ keys }) => keys),
  ]
  const keys = lazy(() => new Set([...keysOfData(manifests, 'ConfigMap'), ...keysOfCharts()]))
  return (text) => /^[a-z]+$/i.test(text) && keys().has(text)
}

/** From this length on, a text is masked merely because the data of a Secret contains it. */
const MIN_CONTAINED_LENGTH = 10

/** A text in double quotes within a message. The groups are the text, and the closing quote if there is one. */
const QUOTED = /"((?:[^"\\\n]|\\.)*)(")?/g

/**
 * Builds `mask`, which replaces the secret values in a text, and `maskInputs`, which lists what that masking depends on. Without secret
 * values, `mask` changes nothing.
 */
function maskerOf(origins: SecretOrigins): Pick<Secrets, 'mask' | 'maskInputs'> {
  // The two revisions of a change share most of their manifests.
  const manifests = unique(origins.manifests)
  const data = [...dataOfSecrets(manifests), ...(origins.entries?.() ?? [])]
  const entries = [...data, ...inputsOfSecretData(data, { ...origins, manifests })]
  if (entries.length === 0) return { mask: (text) => text }
  const isPublicName = publicNameTest(manifests)
  const distinct = new Map(entries.map((entry) => [`${entry.key}=${entry.text}`, entry]))
  const keys = new Set(keysOfData(manifests, 'Secret'))
  const isKeyWord = keyWordTest(origins)
  const services = publicServicesOf(manifests)
  const isInData = partTest(data)
  const hosts = origins.publicHosts?.(isInData) ?? []
  // The texts to mask: each value, its parts and their encodings, except public addresses, and the names of keys, objects,
  // containers and most images.
  const allCopies = [...distinct.values()]
    .flatMap(copiesOf)
    .filter((text) => !keys.has(text) && !isKeyWord(text) && !isPublicAddress(text, services, hosts))
  const inNames = new Set(allCopies.filter(isPublicName))
  const inImages = secretsInImages([...inNames], data, manifests)
  const copies = [...allCopies.filter((text) => !inNames.has(text)), ...inImages]
  const referencedKeys = referencedKeysIn(manifests).filter((key) => isInData(key) || copies.includes(key))
  // The other copies go first, because a long one may contain the mention of a key.
  const replaceCopies = copyReplacer(
    copies.filter((text) => !referencedKeys.includes(text)),
    asWholeValue,
  )
  const replaceKeyNames = copyReplacer(
    copies.filter((text) => referencedKeys.includes(text)),
    asWholeValue,
  )
  // A Secret that holds a manifest or a file of values has the names of many fields.
  const isKeyInData = (text: string): boolean => /^\w+$/.test(text) && (isInData(`${text}:`) || isInData(`${text}":`))
  // A text may reach a Secret in a way that is not traced, such as kustomize's replacements. So a long text is also secret if the data of
  // a Secret contains it.
  const isPart = (text: string): boolean =>
    text.trim().length >= MIN_CONTAINED_LENGTH &&
    !isConstant(text) &&
    !keys.has(text) &&
    isInData(text) &&
    !isKeyInData(text) &&
    !isInKubernetesName(text) &&
    !isPublicName(text) &&
    !isPublicAddress(text, services, hosts)
  const maskQuoted = (text: string): string =>
    text.replace(QUOTED, (whole, quoted, closing) => (closing && isPart(quoted) ? `"${MASK}"` : whole))
  const mask = (text: string): string => {
    if (isPart(text)) return text.replace(/[^\r\n]+/g, MASK)
    return maskAroundKeys(replaceCopies(text), referencedKeys, (part) => maskQuoted(replaceKeyNames(part)))
  }
  const maskInputs = lazy(() => {
    const texts = data.map(({ text }) => inOneLine(text))
    const namedServices = services.filter(({ name }) => isInData(name))
    return [
      copies,
      texts,
      keys,
      referencedKeys,
      namedServices,
      hosts,
      publicNamePartsIn(texts, manifests, MIN_CONTAINED_LENGTH),
    ]
  })
  return { mask, maskInputs }
}

function destinationsOfRelease(release: ReleaseOrigin): ValueDestinations {
  const { manifests } = release
  return destinationsOf(release, manifests && dataOfSecrets(manifests).length > 0)
}

function publicValuesOf({ releases, publicWords = [] }: SecretOrigins): ReadonlySet<string> {
  const destinations = (releases?.() ?? []).map(destinationsOfRelease)
  const secret = new Set(destinations.flatMap((ofRelease) => ofRelease.secret).map(({ text }) => text))
  const used = [
    ...destinations.flatMap((ofRelease) => ofRelease.public),
    ...publicWords.flatMap(({ values }) => values),
  ]
  return new Set(used.filter((text) => !secret.has(text)))
}

/** Undefined if a value of the release may be secret. */
export function publicWordsOf(release: ReleaseOrigin): PublicWords | undefined {
  const destinations = destinationsOfRelease(release)
  if (destinations.secret.length > 0 || secretValuesOf(release).length > 0) return undefined
  return { keys: unique(defaultKeysOf(release.chart)), values: unique(destinations.public) }
}

/** Nothing is computed until a text is masked. The secrets of `others` are masked too. */
export function secretsOf(origins: SecretOrigins, others?: Secrets): Secrets {
  const masker = lazy(() => maskerOf(origins))
  const publicValues = lazy(() => publicValuesOf(origins))
  const valuesSources = lazy(
    () => new Set(origins.manifests.flatMap(({ object }) => valuesSourcesOf(object)).map(withoutHashSuffix)),
  )
  // Values come first: one that contains a URL would no longer match without its password.
  const mask = (text: string): string => (others?.mask ?? withoutUrlCredentials)(masker().mask(text))
  return {
    mask,
    maskInputs: () => [masker().maskInputs?.(), valuesSources(), others?.maskInputs?.()],
    isValuesSource: (name) => valuesSources().has(withoutHashSuffix(name)) || others?.isValuesSource(name) === true,
    isPublicValue: (text) => (publicValues().has(text) || others?.isPublicValue(text) === true) && mask(text) === text,
  }
}

export const NO_SECRETS: Secrets = {
  mask: withoutUrlCredentials,
  isPublicValue: () => false,
  isValuesSource: () => false,
}
