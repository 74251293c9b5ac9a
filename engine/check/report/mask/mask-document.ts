/**
 * Masks the text of one YAML document or Helm template, so that a report can quote it without revealing a secret. Each
 * scalar is shown or masked according to its role, which follows from its position (see `scalarReplacement`). A copy is
 * an occurrence of a Secret's value in other text, which `secrets.mask` hides. Comments are left out, and a document
 * that kubefold has not understood loses its values.
 *
 * The result is a list of `Replacement` tuples: the source text, the text that is shown, and optionally a value that is
 * hidden only because nothing is known about it.
 */
import { parseDocument } from 'yaml'
import { isMisspelling } from '../../../std/similar-name.ts'
import { maskCredentials } from '../../load/secrets/credentials.ts'
import { keysOnly } from '../../load/secrets/keys-only.ts'
import { isPlainSetting } from '../../load/secrets/plain-settings.ts'
import { entryOfAssignment, HELM_SET_FLAG } from '../../load/secrets/secret-data.ts'
import { isBrokenAction, withoutLiterals } from '../../load/secrets/template-literals.ts'
import { MASK, type Secrets } from '../../model/objects/secrets.ts'
import { startWithoutLiterals } from './condition-start.ts'
import { type Replacement, shownText } from './replacements.ts'
import { type SourceScalar, scalarsWithRoles } from './source-roles.ts'

interface Context {
  readonly secrets: Secrets
  readonly isTemplate: boolean
  /** No finding says that the document could not be read, built, rendered or validated. */
  readonly isUnderstood: boolean
  /** The file configures a tool, like Chart.yaml. Even without `apiVersion`, it is not masked like a file of Helm values. */
  readonly isConfiguration: boolean
}

/** An action of a Go template: `{{ ... }}`. */
const ACTION = /\{\{(?:(?!\{\{).)*?\}\}/gs

/**
 * A comment of a Go template: an action that holds only a C-style comment, with or without the `-` that trims white
 * space.
 */
const TEMPLATE_COMMENT = /\{\{-? ?\/\*(?:(?!\{\{-? ?\/\*).)*?\*\/ ?-?\}\}/gs

/** Stands for the characters of a template's action while the template is parsed as YAML. It is a private-use code point of Unicode. */
const FILLER = '\ue000'

/** Gives a template the syntax of YAML without moving anything. Actions that have their lines to themselves become blank. */
const withoutActions = (template: string): string =>
  template
    .replace(TEMPLATE_COMMENT, (comment) => comment.replace(/./g, FILLER))
    .replace(ACTION, (action) => action.replace(/./g, FILLER))
    .replace(/^[ \ue000]+$/gm, (line) => ' '.repeat(line.length))

/** The first line of a block scalar, such as `|` or `>-`. */
const BLOCK_HEADER = /^[|>][^\n]*\n/

/** Masks all the text of a scalar. It keeps only the header of a block scalar, and the indentation of each line. */
function maskedWhole(source: string): string {
  const header = BLOCK_HEADER.exec(source)?.[0] ?? ''
  return withoutComments(header) + source.slice(header.length).replace(/\S[^\n]*/g, MASK)
}

/** `$(PASSWORD)` only says where a value comes from. */
const isReference = (text: string): boolean => /^\$[({]\w+[)}]$/.test(text)

/** Keeps the actions of a scalar, without their literals, and masks the text between them unless it is only punctuation. */
function actionsOnly(source: string): string {
  const actions = source.match(ACTION) ?? []
  const texts = source.split(ACTION).map((text) => text.replace(/[^\s"'].*[^\s"']|[\p{L}\d]/gu, MASK))
  return texts.map((text, index) => text + withoutLiterals(actions[index] ?? '')).join('')
}

/** Replaces the lines of a literal block scalar. */
function asBlock(source: string, text: string): string {
  const [header = '', ...lines] = source.split('\n')
  const indent = /^ */.exec(lines.find((line) => line.trim()) ?? '')![0]
  const newLines = text.split('\n')
  return [withoutComments(header), ...lines.map((line, index) => line && indent + (newLines[index] ?? ''))].join('\n')
}

/** In the step of a Check, `helm` may give a chart values that the rest of the input knows nothing about. */
const withoutSetValues = (command: string, secrets: Secrets): string =>
  command.replace(HELM_SET_FLAG, (whole, argument: string) => {
    const { key, text } = entryOfAssignment(argument)
    if (secrets.isPublicValue(text)) return whole
    const flag = whole.slice(0, -argument.length)
    return key ? `${flag}${key}=${MASK}` : flag + MASK
  })

/** Git hosts accept a token in the place of the user, as in `https://TOKEN@github.com/acme/web`. */
const withoutUrlTokens = (text: string): string =>
  text.replace(/(?<=https?:\/\/)[\w.~%+=-]+(?=(?::(?:x-oauth-basic)?)?@)/g, MASK)

/** The `==` of a comparison with a switch or with another field, as in `automountServiceAccountToken == false`. */
const COMPARISON_WITHOUT_LITERAL = /==(?=\s*(?:true|false|null|[a-z]\w*(?:\.\??[A-Za-z]\w*)+)\s*(?:["']?$|[)&|,]))/gm

/** Stands for such a `==` while credentials are masked, so that it is not read as an assignment. It is a private-use code point. */
const COMPARISON_FILLER = '\ue001'

const withoutCredentials = (text: string): string => maskCredentials(text.split('\n')).join('\n')

const conditionWithoutCredentials = (text: string): string =>
  withoutCredentials(text.replace(COMPARISON_WITHOUT_LITERAL, COMPARISON_FILLER)).replaceAll(COMPARISON_FILLER, '==')

/** Shows a scalar, with the copies of secrets and the credentials in it masked. */
function withoutCopies({ node, isCondition }: SourceScalar, source: string, { secrets }: Context): string {
  const mask = isCondition ? conditionWithoutCredentials : withoutCredentials
  const maskedText = (text: string): string => mask(withoutSetValues(withoutUrlTokens(secrets.mask(text)), secrets))
  const value = node.source
  const masked = maskedText(value)
  if (masked === value) return maskedText(source)
  if (node.type === 'BLOCK_LITERAL' && !value.includes(FILLER)) return asBlock(source, masked)
  // Escapes and folded lines make the source differ from the value.
  if (value.includes(FILLER) || !source.includes(value)) return maskedWhole(source)
  return source.replace(value, () => masked)
}

/**
 * The fields that are shown even in a document that was not understood: types and versions (`kind`), the names of an
 * object, of its parts and of what it refers to (`metadata.name`, `containers.0.image`, `secretRef.name`), and the
 * resources of a kustomization (`resources.0`).
 */
const IDENTIFYING_PATH =
  /(?:^|\.)(?:apiVersion|kind|version|targetRevision|(?:metadata|target|\w+Ref)\.name(?:space)?|\d+\.(?:name|image))$|^(?:resources|components)\.\d+$/

/** The fields that name a key of a Secret or a ConfigMap. */
const KEY_REFERENCE_PATH = /(?:^|\.)(?:secretKeyRef|configMapKeyRef|(?:secret|configMap)\.items\.\d+)\.key$/

/**
 * The fields that say where a part goes or where it is found, and that no tool copies into a Secret. Each is known by its parent, so
 * that a key of misplaced data does not pass for one.
 */
const STRUCTURAL_PATHS: readonly RegExp[] = [
  /(?:^|\.)volumeMounts\.\d+\.(?:mountPath|subPath)$/,
  KEY_REFERENCE_PATH,
  /(?:^|\.)(?:secret\.secretName|persistentVolumeClaim\.claimName|spec\.serviceAccountName|\d+\.topologyKey)$/,
  /(?:^|\.)(?:containers|initContainers)\.\d+\.command\.0$/,
  /(?:^|\.)spec\.(?:ingressClassName|storageClassName)$/,
  /^spec\.(?!data\.|stringData\.)(?:\w+\.)?image$/,
]

/** The same for a kustomization and a Chart.yaml. */
const STRUCTURAL_CONFIGURATION_PATH =
  /^(?:name|namespace|namePrefix|nameSuffix|(?:bases|keywords|sources)\.\d+|\w+Generator\.\d+\.(?:behavior|type)|dependencies\.\d+\.(?:alias|condition))$/

/** The revision of a remote base of kustomize. Any other query parameter may be a token. */
const REVISION_QUERY = /\?(?:ref|version)=[\w./-]+$/

function isStructural({ node, path }: SourceScalar, { isConfiguration }: Context): boolean {
  const field = path.join('.')
  const text = isConfiguration ? node.source.replace(REVISION_QUERY, '') : node.source
  if (/[=\s]/.test(text)) return false
  if (isConfiguration && STRUCTURAL_CONFIGURATION_PATH.test(field)) return true
  return IDENTIFYING_PATH.test(field) || STRUCTURAL_PATHS.some((pattern) => pattern.test(field))
}

/** The name of a published chart is no secret. To mask it would only tell that a password is the same word. */
const isDependencyName = ({ node, role, path }: SourceScalar, { isConfiguration }: Context): boolean =>
  isConfiguration &&
  role === 'field' &&
  /^dependencies\.\d+\.name$/.test(path.join('.')) &&
  /^[a-z-]+$/.test(node.source)

/** `secrets.mask` spares the name of a key only in a text that calls it a key. */
function isNameOfKey({ node, role, path }: SourceScalar, { secrets }: Context): boolean {
  if (role !== 'field' || !KEY_REFERENCE_PATH.test(path.join('.')) || !/^[\w.-]+$/.test(node.source)) return false
  const mention = `key "${node.source}"`
  return secrets.mask(mention) === mention
}

const isPublicName = (scalar: SourceScalar, context: Context): boolean =>
  isDependencyName(scalar, context) || isNameOfKey(scalar, context)

/** The `KEY=` of a list item such as `KEY=value`. */
const variableNameOf = ({ path }: SourceScalar, source: string): string =>
  /^\d+$/.test(path.at(-1) ?? '') ? (/^[A-Z][A-Z_]*\d?=(?=[^=])/.exec(source)?.[0] ?? '') : ''

/** Whether the scalar is known not to end up in a Secret. Copies of secrets in it are masked all the same. */
function isPublic(scalar: SourceScalar, context: Context): boolean {
  const { node, role, path } = scalar
  const { secrets, isUnderstood } = context
  if (role !== 'field' && role !== 'value') return false
  if (isPlainSetting(path.findLast((key) => !/^\d+$/.test(key)) ?? '', node.source)) return true
  if (role === 'value') return isUnderstood && secrets.isPublicValue(String(node.value))
  return isUnderstood || isStructural(scalar, context)
}

/**
 * Whether the text looks like a real key, such as `app.kubernetes.io/name` or `<<`. In `- password=a: b`, YAML reads
 * the start of a value as a key.
 */
const isKeyName = (text: string): boolean => /^[\w./<\ue000-]+$/.test(text)

/**
 * Shows a condition up to its first literal, and leaves out the rest of each line. An ellipsis marks the gap, because the mask would
 * suggest that a secret was found there.
 */
function conditionUpToLiteral({ node }: SourceScalar, source: string, secrets: Secrets): string {
  const header = BLOCK_HEADER.exec(source)?.[0] ?? ''
  const quote = node.type === 'QUOTE_DOUBLE' || node.type === 'QUOTE_SINGLE' ? source[0]! : ''
  const condition = source.slice(header.length + quote.length, source.length - quote.length)
  const start = startWithoutLiterals(condition)
  const rest = condition.slice(start.length).replace(/\S[^\n]*/g, '…')
  return withoutComments(header) + quote + secrets.mask(start) + rest + quote
}

/**
 * Nothing is known about the scalar, so it is hidden. Only code is shown: the start of a condition, and the action of a template whose
 * braces are the mistake.
 */
function withheldReplacement(scalar: SourceScalar, source: string, { secrets, isTemplate }: Context): Replacement {
  if (scalar.isCondition) return [source, conditionUpToLiteral(scalar, source, secrets), scalar.node.source]
  if (isTemplate && isBrokenAction(source)) return [source, secrets.mask(withoutLiterals(source))]
  return [source, secrets.mask(variableNameOf(scalar, source)) + maskedWhole(source), scalar.node.source]
}

/**
 * The role comes from the scalar's position: a `field` of an understood manifest is shown, a `value` of a chart only if it is known to be
 * public, a `document` is nested YAML, and a `credential` is masked.
 */
function scalarReplacement(scalar: SourceScalar, source: string, context: Context): Replacement {
  const { node, role } = scalar
  const { secrets, isUnderstood } = context
  const hasActions = node.source.includes(FILLER)
  const quotable = hasActions ? source.replace(ACTION, withoutLiterals) : source
  const hasNoContent = node.value === null || typeof node.value === 'boolean' || node.source === ''
  if (hasNoContent || isReference(node.source)) return [source, secrets.mask(source)]
  // With its colon, a key such as `namespace` is not taken for a copy of a short word.
  if (role === 'key' && (isUnderstood || isKeyName(node.source)))
    return [source, secrets.mask(`${quotable}:`).replace(/:$/, '')]
  if (isPublicName(scalar, context)) return [source, source]
  if (isPublic(scalar, context)) return [source, withoutCopies(scalar, quotable, context)]
  if (role === 'document' && node.type === 'BLOCK_LITERAL') {
    const header = BLOCK_HEADER.exec(source)?.[0] ?? ''
    const inner = replacementsIn(source.slice(header.length), { ...context, isConfiguration: false })
    return [source, withoutComments(header) + shownText(inner)]
  }
  if (hasActions && !BLOCK_HEADER.test(source)) return [source, secrets.mask(actionsOnly(source))]
  if (role === 'credential') return [source, maskedWhole(source)]
  return withheldReplacement(scalar, source, context)
}

const withoutComments = (text: string): string =>
  text.replace(/(?:^|(?<![ \t])[ \t]+)#.*/gm, '').replace(TEMPLATE_COMMENT, (comment) => comment.replace(/.+/g, ''))

/** `&name` or `*name`. The groups are the sign and the name. */
const ANCHOR_OR_ALIAS = /(?<=^|[\s[{,])([&*])([^\s,\]}]+)/g

/** A YAML tag such as `!vault`, except the standard ones such as `!!str`. */
const TAG = /(?<=^|[\s[{,])!(?!!(?:str|int|bool|float|binary|merge)\b)[^\s,\]}]+/g

/** Indentation and the signs of YAML. A file in a Secret may contain the same text. */
const ONLY_SYNTAX = /^[\s:,[\]{}-]*$/

/** Each anchor or alias is compared with all others, so their number is limited. */
const MAX_COMPARED_NAMES = 200

/**
 * Returns a function that masks what is between two scalars: punctuation, comments, tags, anchors, aliases and the actions of a template.
 * YAML reads an unquoted password that starts with `!`, `&` or `*` as a tag, an anchor or an alias, so the last two are shown only in pairs.
 */
function gapMasker(document: string, { secrets, isTemplate }: Context): (gap: string) => string {
  const found = Array.from(document.matchAll(ANCHOR_OR_ALIAS)).slice(0, MAX_COMPARED_NAMES)
  const hasPartner = (sign: string, name: string): boolean =>
    found.some(([, otherSign, other]) => otherSign !== sign && (other === name || isMisspelling(name, other!)))
  const maskCopies = (text: string): string => (ONLY_SYNTAX.test(text) ? text : secrets.mask(text))
  return (gap) =>
    maskCopies(isTemplate ? withoutLiterals(withoutComments(gap)) : withoutComments(gap))
      .replace(TAG, MASK)
      .replace(ANCHOR_OR_ALIAS, (whole, sign, name) => (hasPartner(sign, name) ? whole : MASK))
}

/** A longer document is not parsed. Like one with a syntax error, it shows only its keys. */
const MAX_DOCUMENT_LENGTH = 1_000_000

/** The parts of the text in order, each with what is shown in its place. */
export function replacementsIn(text: string, context: Context): readonly Replacement[] {
  const syntax = context.isTemplate ? withoutActions(text) : text
  const parsed =
    text.length <= MAX_DOCUMENT_LENGTH ? parseDocument(syntax, { uniqueKeys: false, prettyErrors: false }) : undefined
  if (!parsed || parsed.errors.length > 0) return [[text, context.secrets.mask(keysOnly(text, context.isTemplate))]]
  const maskGap = gapMasker(syntax, context)
  const replacements: Replacement[] = []
  let offset = 0
  for (const scalar of scalarsWithRoles(parsed.contents, context.isConfiguration, context.secrets)) {
    const [start, end] = scalar.node.range
    if (start < offset || start === end) continue
    const gap = text.slice(offset, start)
    const source = text.slice(start, end)
    replacements.push([gap, maskGap(gap)], scalarReplacement(scalar, source, context))
    offset = end
  }
  const rest = text.slice(offset)
  return [...replacements, [rest, maskGap(rest)]]
}
