/**
 * The ReplacementTransformer: copies a value from one resource to field paths in others, such as
 * `spec.template.spec.containers.[name=web].image`. A path can lead into a string that holds JSON or YAML.
 *
 * Upstream: sigs.k8s.io/kustomize/api/filters/replacement, kyaml/yaml/match.go
 */
import { goJsonOf } from '../../std/go-value.ts'
import { isList, isMap, type Tree, type TreeMap, treeAt } from '../../std/tree.ts'
import { formatYaml, parseYaml } from '../../std/yaml.ts'
import { fold, isRefusal, type Refusal, refuse } from '../refusal.ts'
import { isAbout } from './fields.ts'
import { loadFile, type Root } from './files.ts'
import { identitiesOf, identityText, type Resource, withObject } from './resource.ts'
import { isSelected, selectionProblem } from './selection.ts'

/**
 * Splits a path into names, indexes, `*` and `[key=value]` list selectors. A dot in a name is escaped or in brackets.
 */
const stepsOf = (path: string): readonly string[] =>
  [...path.matchAll(/\[[^\]]*\]|(?:\\.|[^.[])+/g)].map(([step]) => step.replaceAll('\\.', '.'))

const choiceIn = (step: string): readonly [key: string, value: string] | undefined => {
  const [, key, value] = /^\[([^=\]]*)=([^\]]*)\]$/.exec(step) ?? []
  return key === undefined ? undefined : [key, value!]
}

const chosenValue = (item: Tree, key: string): string => String(key === '' ? item : treeAt(item, key))

const plainStep = (step: string): string => /^\[(.*)\]$/.exec(step)?.[1] ?? step

const isListStep = (step: string): boolean => step === '*' || /^\d+$/.test(step) || choiceIn(step) !== undefined

export function valueAt(value: Tree | undefined, [step, ...rest]: readonly string[]): Tree | undefined {
  if (step === undefined) return value
  const [key, wanted] = choiceIn(step) ?? []
  if (isList(value))
    return valueAt(
      key === undefined ? value[Number(step)] : value.find((item) => chosenValue(item, key) === wanted),
      rest,
    )
  return isMap(value) ? valueAt(value[plainStep(step)], rest) : undefined
}

type Change = (value: Tree | undefined) => Tree

/** The change to apply at a path, and whether missing fields are created. */
interface Work {
  readonly creates: boolean
  readonly change: Change
}

/** Updates every field that a path matches. Returns undefined if it matches none. */
function changed(value: Tree | undefined, steps: readonly string[], work: Work): Tree | undefined {
  const [step, ...rest] = steps
  if (step === undefined) return work.change(value)
  if (isList(value) || (value === undefined && work.creates && isListStep(step)))
    return changedItems((value as readonly Tree[] | undefined) ?? [], step, rest, work)
  if (typeof value === 'string') return changedInside(value, steps, work)
  const name = plainStep(step)
  if (!(isMap(value) ? work.creates || name in value : work.creates && value === undefined)) return undefined
  const inner = changed((value as TreeMap | undefined)?.[name], rest, work)
  return inner === undefined ? undefined : { ...(value as TreeMap), [name]: inner }
}

/** The value in `[key=value]` is an unanchored regular expression. */
function isMeantItem(step: string): (item: Tree, index: number) => boolean {
  const [key, pattern = ''] = choiceIn(step) ?? []
  if (step === '*') return () => true
  return key === undefined
    ? (_item, index) => index === Number(step)
    : (item) => new RegExp(pattern).test(chosenValue(item, key))
}

function changedItems(
  items: readonly Tree[],
  step: string,
  rest: readonly string[],
  work: Work,
): readonly Tree[] | undefined {
  const isMeant = isMeantItem(step)
  const next = items.map((item, index) => (isMeant(item, index) ? changed(item, rest, work) : undefined))
  if (next.some((item) => item !== undefined)) return items.map((item, index) => next[index] ?? item)
  const [key, value = ''] = choiceIn(step) ?? []
  if (!work.creates || (key === undefined && items.length !== Number(step))) return undefined
  const made = changed(key === undefined ? undefined : key === '' ? value : { [key]: value }, rest, work)
  return made === undefined ? undefined : [...items, made]
}

/** Serializes a value in the format of the original: YAML, compact JSON or indented JSON. */
function writtenLike(before: string, value: Tree): string {
  if (!/^\s*[{[]/.test(before)) return formatYaml(value, { keepOrder: true }).trim()
  return goJsonOf(value, before.includes('\n') && before.includes('  ') ? { indent: '  ' } : {})
}

/** Updates a field in embedded JSON or YAML. Replacing a number with a non-number leaves the text unchanged. */
function changedInside(text: string, steps: readonly string[], work: Work): Tree | undefined {
  const parsed = parseYaml(text)
  if (!parsed.ok || !(isMap(parsed.value) || isList(parsed.value))) return undefined
  let fits = true
  const change: Change = (before) => {
    const value = work.change(before)
    fits &&= typeof before !== 'number' || typeof value === 'number'
    return value
  }
  const next = changed(parsed.value, steps, { ...work, change })
  if (next === undefined) return undefined
  return fits ? writtenLike(text, next) : text
}

interface Part {
  readonly delimiter: string
  readonly index: number
}

function partOf(options: Tree | undefined): Part | undefined {
  const delimiter = treeAt(options, 'delimiter')
  return delimiter ? { delimiter: String(delimiter), index: Number(treeAt(options, 'index') ?? 0) } : undefined
}

const isScalar = (value: Tree | undefined): boolean => !isMap(value) && !isList(value)

/** A string field stays a string. For other scalars, the value is reparsed as plain YAML. */
function asWritten(before: Tree | undefined, value: Tree): Tree {
  if (!isScalar(before) || !isScalar(value)) return value
  if (typeof before === 'string') return String(value)
  const parsed = parseYaml(String(value), { keepsWords: true })
  return parsed.ok && isScalar(parsed.value) ? parsed.value : value
}

/** Replaces the whole value, or one delimited segment of it. */
function placed(before: Tree | undefined, value: Tree, part: Part | undefined): Tree {
  if (!part) return asWritten(before, value)
  const parts = String(before ?? '').split(part.delimiter)
  if (part.index < 0) return [value, ...parts].join(part.delimiter)
  return (part.index >= parts.length ? [...parts, value] : parts.with(part.index, String(value))).join(part.delimiter)
}

function optionsText(options: Tree | undefined): string {
  const [delimiter = '', index = 0, create = false] = ['delimiter', 'index', 'create'].map((name) =>
    treeAt(options, name),
  )
  return delimiter || create ? `:${String(delimiter)}(${Number(index)}), create=${Boolean(create)}` : ''
}

const selectorText = (select: TreeMap): string => identityText(select, select)

/** A source selector matches literally, not as a pattern. Unset fields match anything. */
const isNamed = (resource: Resource, { name, namespace, ...kind }: TreeMap): boolean =>
  isAbout(kind, resource) &&
  identitiesOf(resource).some(
    (identity) => (!name || identity.name === name) && (!namespace || (identity.namespace || 'default') === namespace),
  )

const isNothing = (value: Tree | undefined): boolean =>
  value === undefined || value === null || (typeof value === 'object' && Object.keys(value).length === 0)

export function sourceValue(all: readonly Resource[], source: TreeMap): Tree | Refusal {
  const found = all.filter((one) => isNamed(one, source))
  const path = String(source.fieldPath || 'metadata.name')
  const selector = `${selectorText(source)}${source.fieldPath ? `:${source.fieldPath}` : ''}${optionsText(source.options)}`
  if (found.length === 0) return refuse(`nothing selected by ${selector}`)
  if (found.length > 1) return refuse(`multiple matches for selector ${selector}`)
  const value = valueAt(found[0]!.object, stepsOf(path))
  if (value === undefined || isNothing(value))
    return refuse(`fieldPath \`${path}\` is missing for replacement source ${selectorText(source)}`)
  const part = partOf(source.options)
  if (!part) return value
  if (!isScalar(value)) return refuse('delimiter option can only be used with scalar nodes')
  const beyond = `options.index ${part.index} is out of bounds for value ${String(value)}`
  return String(value).split(part.delimiter)[part.index] ?? refuse(beyond)
}

function replaceIn(resource: Resource, target: TreeMap, value: Tree): Resource | Refusal {
  const creates = treeAt(target, 'options', 'create') === true
  const part = partOf(target.options)
  const paths = isList(target.fieldPaths) ? target.fieldPaths.map(String) : ['metadata.name']
  const change = (before: Tree | undefined): Tree => placed(before, value, part)
  return fold(paths, resource, (one, path) => {
    const next = changed(one.object, stepsOf(path), { creates, change })
    return next === undefined
      ? refuse(`unable to find ${creates ? 'or create ' : ''}field "${path}" in replacement target`)
      : withObject(one, next)
  })
}

/** A reject entry matches by its label and annotation selectors or by its identity; either is enough. */
function isRejected(resource: Resource, { labelSelector, annotationSelector, ...identity }: TreeMap): boolean {
  const marks = { ...(labelSelector && { labelSelector }), ...(annotationSelector && { annotationSelector }) }
  return [marks, identity].some((some) => Object.keys(some).length > 0 && isSelected(resource, some, true))
}

function replacedIn(all: readonly Resource[], target: TreeMap, value: Tree): readonly Resource[] | Refusal {
  const { select, reject } = target
  if (!isMap(select)) return refuse('target must specify resources to select')
  const wrong = selectionProblem(select, 'error creating target selector: ')
  if (wrong) return wrong
  const rejected = isList(reject) ? reject.filter(isMap) : []
  const isMeant = (one: Resource): boolean =>
    isSelected(one, select, true) && !rejected.some((some) => isRejected(one, some))
  const next = all.map((one) => (isMeant(one) ? replaceIn(one, target, value) : one))
  return next.find(isRefusal) ?? (next as readonly Resource[])
}

function replaced(all: readonly Resource[], replacement: TreeMap): readonly Resource[] | Refusal {
  const { source, sourceValue: given, targets } = replacement
  if ((!isMap(source) && given === undefined) || !isList(targets))
    return refuse('replacements must specify a source and at least one target')
  if (isMap(source) && given !== undefined) return refuse('value and resource selectors are mutually exclusive')
  const value = isMap(source) ? sourceValue(all, source) : given!
  return isRefusal(value)
    ? value
    : fold(targets.filter(isMap), all, (before, target) => replacedIn(before, target, value))
}

/** Returns an inline replacement, or loads those in a file. */
function readReplacement(root: Root, replacement: TreeMap): readonly TreeMap[] | Refusal {
  const { path, source, targets } = replacement
  if (!path) return [replacement]
  if (source || (isList(targets) && targets.length > 0))
    return refuse('cannot specify both path and inline replacement')
  const text = loadFile(root, String(path))
  if (isRefusal(text)) return text
  const parsed = parseYaml(String(text))
  if (!parsed.ok) return refuse(`error converting YAML to JSON: yaml: ${parsed.problem.says}`)
  const { value } = parsed
  if (isScalar(value)) {
    const kind = value === null ? 'invalid' : typeof value === 'number' ? 'float64' : typeof value
    return refuse(
      `unsupported replacement type encountered within replacement path: ${kind.replace('boolean', 'bool')}`,
    )
  }
  return (isList(value) ? value : [value]).filter(isMap)
}

export function replacementsOf(root: Root, { replacements }: TreeMap) {
  const read = (isList(replacements) ? replacements.filter(isMap) : []).map((one) => readReplacement(root, one))
  const wrong = read.find(isRefusal)
  if (wrong) return wrong
  const known = (read as readonly (readonly TreeMap[])[]).flat()
  return (all: readonly Resource[]) => fold(known, all, replaced)
}
