/**
 * Values that a script or the reader replaces before deploying: images such as `controller:latest` and `ko://…`, and marks such as
 * `__HOST__`, `<your domain>` and `((NAME))`. Each gets a valid stand-in and is listed as an assumption.
 */
import { isInvalidReference, parseImage } from '../../images/registry/image-reference.ts'
import { ruleFor } from '../../images/registry/image-rules.ts'
import type { ImageRule } from '../../images/registry/image-settings.ts'
import { memoize } from '../../std/cache.ts'
import type { JsonObject, JsonValue } from '../../std/json-value.ts'
import { classifyImage } from '../images/classify.ts'
import type { Assumption } from '../manifests/assumption.ts'
import { builtInKindOf } from '../manifests/identity.ts'
import type { Manifest } from '../manifests/manifest.ts'
import type { Loaded } from './application.ts'
import { withObject } from './positions.ts'
import { standInValue } from './stand-in-values.ts'
import { hasString, mapStrings } from './strings.ts'
import { typeAt } from './variables.ts'

const MARK =
  /__[A-Za-z][\w-]{0,60}__|<[A-Za-z][^<>\n]{0,80}>|\(\([\w.-]+\)\)|^\.\.\.[\w -]+\.\.\.$|@[A-Z][A-Z_]+@|%%?[A-Z][A-Z_]+%%?|#\{[\w.]+\}#?|\b(?:(?:YOUR|MY|REPLACE|INSERT)[_-][A-Z_-]+|CHANGE_?ME|REPLACEME|PLACEHOLDER)\b/g

/** What Go templates print for a value that is not set. */
const UNSET = /<(?:nil|no value)>/

const hasMark = (text: string): boolean => text.search(MARK) >= 0 && !UNSET.test(text)

/** A word in capitals that names a part of a reference. `NGINX` and `nginx:LATEST` are mistakes. */
const CAPITALS =
  /(?:^|[/:@-])(?:[A-Z]+(?:[_-][A-Z]+)+|IMAGE|IMG|TAG|VERSION|REGISTRY|REPO|REPOSITORY|PROJECT|USER(?:NAME)?|TODO|TBD)(?:$|[/:@-])/

/** The names that project generators and tutorials use for the image that the repository builds. */
const GENERIC_NAME =
  /^(?:(?:[\w-]+[-_])?(?:controller|operator|image|placeholder)|manager|controller-manager|(?:my|your)[-_]?(?:app|image)|your-[\w-]+|(?:replace|change|set)[-_]?me|to-?be-?(?:replaced|set)|todo|tbd)(?::(?:latest|dev|tag|placeholder))?$/

const isPlaceholderImage = (image: string): boolean =>
  image.startsWith('ko://') ||
  /\$\([A-Z_]+\)/.test(image) ||
  hasMark(image) ||
  CAPITALS.test(image) ||
  GENERIC_NAME.test(image)

/** An image that can be pulled, or that a rule describes, stays as it is. */
function needsStandIn(image: string, rules: readonly ImageRule[]): boolean {
  if (!isPlaceholderImage(image)) return false
  const settings = { unknownImages: 'stand-in', rules } as const
  const reference = parseImage(image)
  if (isInvalidReference(reference)) return true
  return !ruleFor(settings, reference) && classifyImage(image, settings).type === 'unavailable'
}

const isImagePath = (path: readonly string[]): boolean =>
  path.at(-1) === 'image' && /^(containers|initContainers)$/.test(path.at(-3) ?? '')

/** Fields whose syntax the API server validates. Anywhere else, a mark is valid text. */
const VALIDATED_FIELD =
  /^(name|namespace|hosts?|\w+Name|\w*[pP]ort|number|replicas|ip|\w+IPs?|cidr|storage|cpu|memory)$/

function standInFor(manifest: Manifest, text: string, path: readonly string[]): JsonValue | undefined {
  const { object } = manifest
  const field = path.findLast((key) => !/^\d+$/.test(key)) ?? ''
  const type = typeAt(object, path)
  const isLabel = /^(labels|matchLabels|selector|nodeSelector)$/.test(path.at(-2) ?? '')
  const isNamedField =
    VALIDATED_FIELD.test(field) && !/^(data|stringData)$/.test(path[0]!) && !path.includes('annotations')
  if (!type || !(type.scalar === 'bytes' || isLabel || isNamedField)) return undefined
  const fill = (replacement: (name: string) => string): string => text.replace(MARK, replacement)
  return standInValue({ object, path, field, type }, text.match(MARK)![0], fill)
}

const IMAGE = 'is a placeholder that must be replaced before deploying, and runs as a stand-in'
const VALUE = 'is a placeholder that must be replaced before deploying, so a stand-in was used'

export interface PlaceholderOptions {
  readonly rules: readonly ImageRule[]
  /** In a manifest that the user named, only images are replaced. */
  readonly isNamed: (manifest: Manifest) => boolean
}

const isCandidate = (text: string): boolean => text.length <= 300 && isPlaceholderImage(text)

/** A search of a chart's values asks this of the same objects for every candidate. */
const mayHavePlaceholder = memoize((object: JsonObject): boolean => {
  if (object.kind === 'CustomResourceDefinition' || !hasString(object, isCandidate)) return false
  const blanked = (text: string, path: readonly string[]): string =>
    isCandidate(text) && (isImagePath(path) || hasMark(text)) ? '' : text
  return mapStrings(object, blanked) !== object
}, 2000)

export function withoutPlaceholders<T extends Loaded>(loaded: T, { rules, isNamed }: PlaceholderOptions): T {
  const assumptions = new Map<string, Assumption>()
  const manifests = loaded.manifests.map((manifest) => {
    const { object } = manifest
    if (!mayHavePlaceholder(object)) return manifest
    const replaced = mapStrings(object, (text, path) => {
      if (!isCandidate(text)) return text
      const isImage = isImagePath(path) && builtInKindOf(manifest) !== undefined
      const slot = { object, path, field: 'image', type: undefined }
      const value = isImage
        ? needsStandIn(text, rules) && standInValue(slot, text, (replacement) => replacement(text))
        : hasMark(text) && !isNamed(manifest) && standInFor(manifest, text, path)
      if (value === false || value === undefined) return text
      const [topic, message] = isImage ? (['images', IMAGE] as const) : (['input', VALUE] as const)
      if (!assumptions.has(text))
        assumptions.set(text, { topic, subject: text, message, place: manifest.placeOf(path) })
      return value
    })
    return withObject(manifest, replaced as JsonObject)
  })
  return { ...loaded, manifests, assumptions: [...loaded.assumptions, ...assumptions.values()] }
}
