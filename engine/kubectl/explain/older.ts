/**
 * `kubectl explain --output=plaintext-openapiv2`: the format that kubectl used before v1.27, rendered from the OpenAPI
 * v2 document.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/explain
 */
import { isList, isMap, sameTree, sortedKeysOf, type TreeMap, treeAt } from '../../std/tree.ts'
import { groupVersion } from '../discovery.ts'
import { isRefusal, type Refusal, refuse } from '../refusal.ts'

const WIDTH = 80
const FIELD_INDENT = 3
const TEXT_INDENT = 5

interface Place {
  readonly definitions: TreeMap
  readonly at: TreeMap
}

export interface Kind {
  readonly group: string
  readonly version: string
  readonly kind: string
}

const referenceOf = ({ at }: Place): string | undefined =>
  typeof at.$ref === 'string' ? at.$ref.split('/').at(-1) : undefined

const hasFields = ({ at }: Place): boolean => isMap(at.properties)

/** The target of a reference, or the element schema of an array or map. */
function inside({ definitions, at }: Place): Place | undefined {
  const reference = referenceOf({ definitions, at })
  const found = reference !== undefined ? definitions[reference] : at.type === 'array' ? at.items : undefined
  if (isMap(found)) return { definitions, at: found }
  if (at.type !== 'object' || at.properties) return undefined
  return { definitions, at: isMap(at.additionalProperties) ? at.additionalProperties : {} }
}

function typeName(place: Place): string {
  if (hasFields(place)) return 'Object'
  const part = inside(place)
  if (!part) return String(place.at.type ?? '')
  if (referenceOf(place) !== undefined) return typeName(part)
  return `${place.at.type === 'array' ? '[]' : 'map[string]'}${typeName(part)}`
}

function follow(place: Place, path: readonly string[]): Place | Refusal {
  const [name, ...rest] = path
  if (name === undefined) return place
  const field = treeAt(place.at, 'properties', name)
  if (isMap(field)) return follow({ ...place, at: field }, rest)
  const part = inside(place)
  return part ? follow(part, path) : refuse(`field "${name}" does not exist`)
}

const KEEPS_ITS_LINE = /^\s*((\d+\.?|-|\*)\s|$)/

/** Rewraps text. Line breaks are kept for lists, code and lines after a colon. */
function filled(text: string, width: number): readonly string[] {
  const lines: string[] = []
  let [line, last] = ['', '']
  const end = (): void => {
    if (line) lines.push(line)
    if (line) [line, last] = ['', '']
  }
  for (const given of text.split('\n')) {
    const isCode = given.startsWith('    ')
    const isGap = lines.length > 0 && given.trim() === ''
    if (isCode || isGap || last.endsWith(':') || KEEPS_ITS_LINE.test(given)) end()
    if (isCode || isGap) lines.push(isCode ? given : '')
    else
      for (const word of given.split(/\s+/).filter(Boolean)) {
        last = word
        if (line && line.length + 1 + word.length > width) end()
        line += (line && ' ') + word
      }
  }
  end()
  return lines
}

const indented = (text: string, indent: number): string =>
  filled(text, WIDTH - indent)
    .map((line) => `${line && ' '.repeat(indent)}${line}\n`)
    .join('')

const textOf = ({ at }: Place): string => (typeof at.description === 'string' ? at.description : '')

function fieldsText(place: Place, indent: number, recursive: boolean, within: readonly string[] = []): string {
  const { definitions, at } = place
  const reference = referenceOf(place)
  const part = inside(place)
  if (reference !== undefined && within.includes(reference)) return ''
  if (part) return fieldsText(part, indent, recursive, reference === undefined ? within : [...within, reference])
  const { properties, required } = at
  if (!isMap(properties)) return ''
  const lines = sortedKeysOf(properties).map((name) => {
    const field = { definitions, at: properties[name] as TreeMap }
    const line = `${' '.repeat(indent)}${name}\t<${typeName(field)}>`
    if (recursive) return `${line}\n${fieldsText(field, indent + FIELD_INDENT, true, within)}`
    const isRequired = isList(required) && required.includes(name)
    return `${line}${isRequired ? ' -required-' : ''}\n${indented(textOf(field), TEXT_INDENT)}\n`
  })
  return lines.join('')
}

/** Joins the descriptions of a schema and its element schemas. */
function descriptionText(place: Place): string {
  const texts: string[] = []
  for (let next: Place | undefined = place; next; next = inside(next)) texts.push(textOf(next))
  const said = texts.map((text, index) => text && (index > 0 ? '\n' : '') + indented(text, TEXT_INDENT)).join('')
  return `DESCRIPTION:\n${said || `${' '.repeat(TEXT_INDENT)}<empty>\n`}`
}

/** Renders a kind, or the field at `path`. */
export function olderText(
  document: unknown,
  { group, version, kind }: Kind,
  path: readonly string[],
  recursive: boolean,
): string | Refusal {
  const definitions = (treeAt(document, 'definitions') ?? {}) as TreeMap
  const root = Object.values(definitions).find((one) => {
    const kinds = treeAt(one, 'x-kubernetes-group-version-kind')
    return isList(kinds) && kinds.some((each) => sameTree(each, { group, version, kind }))
  })
  const place = groupVersion({ group, version })
  if (!isMap(root)) return refuse(`couldn't find resource for "${group ? '' : '/'}${place}, Kind=${kind}"`)
  const found = follow({ definitions, at: root }, path)
  if (isRefusal(found)) return found
  let whole: Place = found
  for (let next = inside(found); next; next = inside(next)) whole = next
  const about = hasFields(whole) ? 'RESOURCE: ' : whole.at.type ? 'FIELD:    ' : ''
  const heading = about && path.length > 0 ? `${about}${path.at(-1)} <${typeName(found)}>\n\n` : ''
  const fields = hasFields(whole) ? `\nFIELDS:\n${fieldsText(whole, FIELD_INDENT, recursive)}` : ''
  return `KIND:     ${kind}\nVERSION:  ${place}\n\n${heading}${descriptionText(found)}${fields}`
}
