/**
 * Finds the Helm value that a rendered field or a Helm error is about, so that a finding points at the line to edit. Templates move and
 * rename values freely, so values are matched by their content, and ranked by the words that their path shares with the field's.
 */
import { toJson, type ValueMap } from '../../../lang/go-template/values.ts'
import { memoize, memoizeByString } from '../../../std/cache.ts'
import { isList, isMap, type JsonObject, type JsonValue, jsonAtPath, jsonEquals } from '../../../std/json-value.ts'
import type { ValuesLayer } from '../../model/applications/helm-release.ts'
import type { Place } from '../../model/findings/finding.ts'
import { hasPathPrefix } from '../../model/objects/identity.ts'
import { writtenMetadata } from '../../model/objects/metadata.ts'
import { follow, type PathStep, pathStepsOf } from '../files/positions.ts'

/** A value that the user gave and that nothing overrides. */
export interface LocatedValue {
  readonly path: readonly string[]
  readonly value: JsonValue
  /** The words of the path, and the names of the list items on it. */
  readonly words: readonly string[]
  readonly layer: ValuesLayer
  /** Whether a template may read it. The first call analyzes the chart. */
  readonly isRead: () => boolean
}

const isScalarValue = (value: JsonValue | undefined): boolean => value !== undefined && !isMap(value) && !isList(value)

/** `replicaCount` and `replicas` share the word `replica`. */
const keyWords = memoizeByString((text: string): readonly string[] =>
  text
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .split(/[^a-z\d]+/)
    .filter((word) => /[a-z]/.test(word))
    .map((word) => word.replace(/s$/, '')),
)

/** Later layers come first. `merged` holds the result of all layers and of `--set`. */
export function locateValues(
  layers: readonly ValuesLayer[],
  merged: ValueMap,
  isRead: (path: readonly string[]) => boolean,
): readonly LocatedValue[] {
  const below = (above: LocatedValue, final: JsonValue | undefined): readonly LocatedValue[] =>
    Object.entries(isScalarValue(above.value) ? {} : (above.value as JsonObject)).flatMap(([key, value]) => {
      const now = jsonAtPath(final, isList(final) ? Number(key) : key)
      const isOverridden = now === undefined || (isScalarValue(value) ? value !== now : isScalarValue(now))
      if (isOverridden) return []
      const name = isList(above.value) ? String(jsonAtPath(value, 'name') ?? '') : key
      const path = [...above.path, key]
      const given = { ...above, path, value, words: [...above.words, ...keyWords(name)], isRead: () => isRead(path) }
      return [given, ...below(given, now)]
    })
  const final = toJson(merged)
  return layers
    .toReversed()
    .flatMap((layer) => below({ path: [], value: toJson(layer.values), words: [], layer, isRead: () => true }, final))
}

const placeOfValue = (given: LocatedValue | undefined): Place | undefined => given?.layer.placeOf(given.path)

/** Returns the first value with the highest positive score. */
function best(values: readonly LocatedValue[], score: (given: LocatedValue) => number): LocatedValue | undefined {
  let found: LocatedValue | undefined
  let highest = 0
  for (const given of values) {
    const points = score(given)
    if (points > highest) {
      found = given
      highest = points
    }
  }
  return found
}

/** The line of the value at a path, or of its nearest ancestor that was given. */
export const placeOfNearest = (values: readonly LocatedValue[], path: readonly string[]): Place | undefined =>
  placeOfValue(best(values, (given) => (hasPathPrefix(path, given.path) ? given.path.length : 0)))

/** The paths in `.Values` that a line of a template names. */
export const valuesNamedIn = (line: string): readonly (readonly string[])[] =>
  [...line.matchAll(/\.Values\.([\w.]*\w)/g)].map(([, path]) => path!.split('.'))

/** A field of a rendered object, with what helps to find its value. */
interface Field {
  readonly value: JsonValue
  /** Its key, or the key of its list. */
  readonly key: string
  /** The name of the list item that it is, or that it is directly in. */
  readonly item: string | undefined
  readonly isItem: boolean
  readonly objectName: string
  /** The words of its path, and of the kind and the name of its object. */
  readonly context: ReadonlySet<string>
}

function describeField(object: JsonObject, steps: readonly PathStep[]): Field {
  const itemName = (step: PathStep | undefined): string | undefined =>
    typeof step === 'object' && step.name !== undefined ? String(step.name) : undefined
  const keys = steps.map((step) => (typeof step === 'string' ? step : (itemName(step) ?? '')))
  const objectName = String(writtenMetadata(object).name)
  return {
    objectName,
    value: follow(object, steps).value!,
    key: steps.findLast((step) => typeof step === 'string') ?? '',
    item: itemName(steps.at(-1)) ?? itemName(steps.at(-2)),
    isItem: typeof steps.at(-1) === 'object',
    context: new Set([...keys, String(object.kind), objectName].flatMap(keyWords)),
  }
}

/** The last key of a value's path that is not the index of a list. */
const lastKeyOfValue = ({ path }: LocatedValue): string => path.findLast((key) => !/^\d+$/.test(key)) ?? ''

/** One key has all the words of the other, as `containerPort` and `port` do. */
function isSameKey(valueKey: string, fieldKey: string): boolean {
  const [shorter = [], longer = []] = [valueKey, fieldKey].map(keyWords).sort((a, b) => a.length - b.length)
  return shorter.length > 0 && shorter.every((word) => longer.includes(word))
}

/** Words that say nothing about where a field came from. */
const COMMON_WORDS: readonly string[] = ['spec', 'template', 'metadata']

/** How surely a value is the source of a field. */
const MATCH = {
  none: 0,
  /** The field contains the value, as an image contains its tag. */
  part: 1,
  /** Only a key or a name is the same. */
  name: 2,
  /** The content is the same, and unlikely to be so by chance. */
  content: 3,
  full: 4,
} as const

/** Whether the text has the part once, and not inside a word: `nginx:1.25` has `1.25`, but not `1.2`. */
function hasDelimitedPart(text: string, part: string): boolean {
  if (part === '' || !text.includes(part)) return false
  const [before = '', after = '', ...more] = text.split(part)
  return more.length === 0 && !/[\w.]$/.test(before) && !/^[\w.]/.test(after)
}

/** For a value that equals the field. Many values repeat the name of the release, or are `true` or `80`, so the key matters too. */
function equalScalarMatch(givenKey: string, { value, key, item, objectName }: Field): number {
  if (isSameKey(givenKey, key) || givenKey === item) return MATCH.full
  const text = String(value)
  const isNegative = /^-\d/.test(text)
  const isDistinctive =
    text === objectName ? /name/i.test(givenKey) : text.length > 2 && !/^(true|false|null)$/.test(text)
  return isDistinctive || isNegative ? MATCH.content : MATCH.none
}

function scalarMatch(given: LocatedValue, field: Field): number {
  const { value, key } = field
  const fieldText = String(value)
  const givenText = isScalarValue(given.value) ? String(given.value) : undefined
  if (givenText === fieldText) return equalScalarMatch(lastKeyOfValue(given), field)
  if (key === 'name' && given.path.at(-1) === fieldText) return MATCH.name
  const isPart =
    hasDelimitedPart(fieldText, givenText ?? '') && keyWords(key).some((word) => given.words.includes(word))
  return isPart ? MATCH.part : MATCH.none
}

function collectionMatch(given: LocatedValue, { value, key, item, isItem }: Field): number {
  if (Object.keys(value as JsonObject).length > 0 && jsonEquals(given.value, value)) return MATCH.full
  const hasSameName = isItem
    ? item !== undefined && (given.path.at(-1) === item || jsonAtPath(given.value, 'name') === item)
    : given.path.at(-1) === key && !COMMON_WORDS.includes(key)
  return hasSameName ? MATCH.name : MATCH.none
}

/**
 * Returns a score from 0 to 1, so that it only breaks ties when it is added to a `MATCH`. It rises for each word of the path that the
 * context has, and falls a little for each that it lacks.
 */
function pathCloseness({ words }: LocatedValue, context: ReadonlySet<string>): number {
  const shared = new Set(words.filter((word) => context.has(word) && !COMMON_WORDS.includes(word))).size
  return (shared + 1 / (2 + words.filter((word) => !context.has(word)).length)) / 100
}

/**
 * The values for which `scalarMatch` may be positive, by the text of the field. A chart that renders hundreds of Argo CD Applications
 * has thousands of values, and each Application asks for the same URL and revision.
 */
const scalarCandidatesAmong = memoize((values: readonly LocatedValue[]) =>
  memoizeByString((text) =>
    values.filter(({ path, value }) => path.at(-1) === text || (isScalarValue(value) && text.includes(String(value)))),
  ),
)

function valueBehindField(
  values: readonly LocatedValue[],
  field: Field,
  isInScope: (given: LocatedValue) => boolean,
): LocatedValue | undefined {
  const match = (given: LocatedValue): number => {
    const score = (isScalarValue(field.value) ? scalarMatch : collectionMatch)(given, field)
    // Anything but a full match may be a coincidence.
    return score === MATCH.none || score === MATCH.full || given.isRead() ? score : MATCH.none
  }
  const candidates = isScalarValue(field.value) ? scalarCandidatesAmong(values)(String(field.value)) : values
  const found = best(
    candidates.filter(isInScope),
    (given) => match(given) && match(given) + pathCloseness(given, field.context),
  )
  if (!found || match(found) > MATCH.part) return found
  // If the field is put together from several values of one map, as an image is, that map is its source.
  const parent = found.path.slice(0, -1)
  const family = values.filter(
    (given) => given.layer.values === found.layer.values && hasPathPrefix(given.path, parent) && isInScope(given),
  )
  // `family` is in depth-first order, so its first item is the map itself.
  const parts = family.filter((given) => given.path.length === found.path.length && match(given) === MATCH.part)
  return parts.length > 1 && parent.length > 0 ? family[0] : found
}

/** The path of the scalar or the key that equals a word. */
function pathOfWord(value: JsonValue | undefined, word: string): readonly string[] | undefined {
  if (value === undefined || isScalarValue(value)) return String(value) === word ? [] : undefined
  for (const [key, item] of Object.entries(value as JsonObject)) {
    const inner = pathOfWord(item, word) ?? (key === word && isMap(value) ? [] : undefined)
    if (inner) return [key, ...inner]
  }
  return undefined
}

export interface RenderedField {
  readonly object: JsonObject
  readonly steps: readonly PathStep[]
  /** A scalar or a key within the field that the finding is about. */
  readonly word?: string | undefined
}

/** The line of the value that a field holds. `within` limits the search to the values at and below these paths. */
export function placeOfSource(
  values: readonly LocatedValue[],
  { object, steps, word }: RenderedField,
  within: readonly (readonly string[])[] = [[]],
): Place | undefined {
  if (steps.length === 0) return undefined
  const isInScope = ({ path }: LocatedValue): boolean => within.some((prefix) => hasPathPrefix(path, prefix))
  const valueBehind = (fieldSteps: readonly PathStep[]): LocatedValue | undefined =>
    valueBehindField(values, describeField(object, fieldSteps), isInScope)
  const { value } = follow(object, steps)
  const inner = word ? pathOfWord(value, word) : undefined
  const exact = inner && valueBehind([...steps, ...pathStepsOf(value, inner)])
  return placeOfValue(exact ?? valueBehind(steps))
}

/** The line of a field in a named list item that the values hold too, such as an entry of `extraEnv`. */
export function placeInGivenItem(values: readonly LocatedValue[], { object, steps }: RenderedField): Place | undefined {
  const depth = steps.findLastIndex((step) => typeof step === 'object' && step.name !== undefined) + 1
  if (depth === 0) return undefined
  const { value: item, context } = describeField(object, steps.slice(0, depth))
  const { path, value } = follow(item, steps.slice(depth))
  const match = (given: LocatedValue): number => {
    // Of the items with that name, an equal one scores 2, and one in which only the field is equal scores 1.
    if (jsonAtPath(given.value, 'name') !== jsonAtPath(item, 'name')) return 0
    if (jsonEquals(given.value, item)) return 2
    const isName = path.length === 0 || path[0] === 'name'
    return Number(!isName && jsonEquals(follow(given.value, steps.slice(depth)).value, value))
  }
  const found = best(values, (given) => match(given) && match(given) + pathCloseness(given, context))
  return found?.layer.placeOf([...found.path, ...path])
}

const CONTROLLER_SECTION_KIND = /^(Deployment|StatefulSet|DaemonSet|Job|CronJob)$/

/** For a field whose template cannot be edited, finds the value that set it or its nearest ancestor, or else a value about its object. */
export function placeOfNearestSource(values: readonly LocatedValue[], field: RenderedField): Place | undefined {
  const { object, steps } = field
  for (let length = steps.length; length > 0; length--) {
    const place = placeOfSource(values, length === steps.length ? field : { object, steps: steps.slice(0, length) })
    if (place) return place
  }
  // Charts name a section after its kind: `ingress`, `route` for an HTTPRoute, and often `controller` for a workload.
  const kind = String(object.kind)
  const names = [
    kind,
    kind.replace(/^[A-Z]+(?=[A-Z][a-z])/, ''),
    CONTROLLER_SECTION_KIND.test(kind) ? 'controller' : kind,
  ]
  const isKind = (key = ''): boolean => names.some((name) => keyWords(name).join() === keyWords(key).join())
  const { context } = describeField(object, [])
  const isAbout = ({ path, value }: LocatedValue): boolean => isMap(value) && path.slice(-2).some(isKind)
  return placeOfValue(best(values, (given) => (isAbout(given) ? pathCloseness(given, context) : 0)))
}

/**
 * The value that a chart's message for `fail` or `required` names: by its path (`auth.password is required`), or by quoting its content
 * or its key (`unknown mode "clustr"`, `invalid mode: clustr, expected …`).
 */
export function placeOfMentioned(values: readonly LocatedValue[], chartText: string): Place | undefined {
  const paths = [...chartText.matchAll(/\w+(?:\.\w+)+/g)].map(([path]) => path.replace(/^Values\./, '').split('.'))
  const byPath = paths.map((path) => placeOfNearest(values, path)).find(Boolean)
  const quoted = [...chartText.matchAll(/["'`]([^"'`\s]+)["'`]|\w:? ([\w.-]+)[,)]/g)].map(
    (match) => match[1] ?? match[2]!,
  )
  const context = new Set(keyWords(chartText))
  // A quoted content scores 2, and a quoted key 1.
  const match = ({ path, value }: LocatedValue): number =>
    isScalarValue(value) && quoted.includes(String(value)) ? 2 : Number(quoted.includes(path.at(-1)!))
  return (
    byPath ?? placeOfValue(best(values, (given) => match(given) && match(given) / 100 + pathCloseness(given, context)))
  )
}
