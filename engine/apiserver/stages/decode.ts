/**
 * Decodes an external client's body or patch result, and reports unknown and duplicate fields according to
 * fieldValidation.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/{create,update,patch}.go, pkg/runtime/serializer
 */
import type { FieldValidation } from '../../api/decode.ts'
import { decodeBody, kindChange, readAs } from '../../api/decode-body.ts'
import type { Draft, KubeObject } from '../../api/object.ts'
import { patchedText } from '../../api/patched-text.ts'
import { isStatus, type Status } from '../../api/status.ts'
import type { Pod } from '../../api/types.generated.ts'
import { invalid as invalidField } from '../../api/validate/problems.ts'
import { addressesInStep } from '../../kinds/core/pod/addresses.ts'
import { goValue } from '../../std/go-value.ts'
import { type Exchange, type Stage, warned } from '../exchange.ts'
import { badRequest, invalid, unforeseen } from '../refusals.ts'
import { apiVersionOf } from '../resources.ts'
import { isPod } from '../versions.ts'
import { kindText } from './apply.ts'
import { ownersOnce } from './owners-once.ts'

const validationOf = ({ request }: Exchange): FieldValidation => request.options?.fieldValidation ?? 'Warn'

/** Rejects, warns about or ignores strict decoding errors. */
function withMistakes(exchange: Exchange, object: Draft, mistakes: readonly string[]): Exchange | Status {
  const validation = validationOf(exchange)
  if (validation === 'Strict' && mistakes.length > 0) return badRequest(strictMessage(exchange, mistakes))
  const decoded = { ...exchange, object: object as unknown as KubeObject }
  return validation === 'Ignore' ? decoded : warned(decoded, mistakes)
}

const YAML_LINE = /^line \d+: /

/** Duplicate YAML keys get their own heading. */
function strictMessage({ served }: Exchange, mistakes: readonly string[]): string {
  const said = mistakes.map((mistake) => (YAML_LINE.test(mistake) ? `yaml: unmarshal errors:\n  ${mistake}` : mistake))
  const cannot = `${served.kind} in version "${served.version}" cannot be handled as a ${served.kind}`
  return `${cannot}: strict decoding error: ${said.join(', ')}`
}

function sent(exchange: Exchange): Exchange | Status {
  const { request, served } = exchange
  const body = request.text === undefined ? { value: request.body ?? {} } : { text: request.text }
  const validation = validationOf(exchange) === 'Ignore' ? 'Ignore' : 'Warn'
  const decoded = decodeBody(body, served, validation)
  if ('problem' in decoded) return badRequest(decoded.problem)
  return withMistakes(exchange, decoded.object, [...(request.mistakes ?? []), ...decoded.strictErrors])
}

const GO_KINDS: Readonly<Record<string, string>> = { array: 'slice', object: 'map', number: 'int64' }

/** Upstream decodes strategic patches with the unstructured converter, whose messages differ. */
function conversionText(error: string): string {
  if (error.startsWith('illegal base64')) return `error decoding from json: ${error}`
  const found = /^json: cannot unmarshal (\w+)(?: (\S+))? into .* of type (\S+)$/.exec(error)
  if (!found) return error
  const [, word = '', number = '', type = ''] = found
  const kind = GO_KINDS[word] ?? word
  if (type.startsWith('[]')) return `cannot restore slice from ${kind}`
  if (type.startsWith('map[')) return `cannot restore map from ${kind}`
  if (number.includes('.')) return `cannot convert float64 to ${type}`
  // Go could convert an integer to a rune, so the converter rejects this case explicitly.
  if (word === 'number' && type === 'string') return 'cannot convert int64 to string'
  return type.includes('.') ? `cannot restore struct from: ${kind}` : `unrecognized type: ${type}`
}

/** The error for an applied object that was merged but cannot be converted to its type. */
function notKept({ metadata }: KubeObject, kind: string, error: string): Status {
  const where = `${metadata.namespace ?? ''}/${metadata.name}; ${kind}`
  return unforeseen(
    `failed to convert new object (${where}) to proper version: unable to convert unstructured object to ${kind}: ${error}`,
  )
}

function wrongPatch({ request, served }: Exchange, body: Draft, error: string): Status {
  if (request.patchType === 'apply' && !error.startsWith('strict'))
    return notKept(body as unknown as KubeObject, kindText(apiVersionOf(served), served.kind), conversionText(error))
  const [value, text] =
    request.patchType === 'strategic'
      ? [goValue(request.body), conversionText(error)]
      : [patchedText(body, served.custom ? undefined : served.type, request.body ?? {}), error]
  return invalid({ group: '', kind: '' }, '', [invalidField('patch', value, text)])
}

/** A patch cannot change the kind. A strategic patch ignores the attempt. */
const changeOfKind = ({ request, served }: Exchange, body: Draft): string | undefined =>
  request.patchType === 'strategic' || served.custom ? undefined : kindChange(body, served)

function ofOwnKind(body: Draft, served: Exchange['served']): Draft {
  const apiVersion = apiVersionOf(served)
  const { kind } = served
  return (body.kind === kind && body.apiVersion === apiVersion) || served.custom ? body : { ...body, apiVersion, kind }
}

/** Errors are attributed to the patch and show the whole patched object. */
function patched(exchange: Exchange, draft: Draft): Exchange | Status {
  const change = changeOfKind(exchange, draft)
  if (change !== undefined) return wrongPatch(exchange, draft, change)
  const body = ofOwnKind(draft, exchange.served)
  const validation = validationOf(exchange)
  const { object, strictErrors, error } = readAs(exchange.served, body, validation === 'Ignore' ? 'Ignore' : 'Warn')
  if (error !== undefined) return wrongPatch(exchange, body, error)
  const { patchType, mistakes = [] } = exchange.request
  const unknown = patchType === 'strategic' ? strictErrors.toSorted() : strictErrors
  const told = validation === 'Ignore' ? [] : [...(patchType === 'apply' ? [] : mistakes), ...unknown]
  if (validation === 'Strict' && told.length > 0)
    return wrongPatch(exchange, body, `strict decoding error: ${told.join(', ')}`)
  return warned({ ...exchange, object: object as unknown as KubeObject }, told)
}

/** Only custom resources get this far with the wrong kind. */
function ofRightKind(exchange: Exchange): Exchange | Status {
  const { kind, metadata } = exchange.object!
  const { group, kind: expected } = exchange.served
  if (kind === expected) return exchange
  return invalid({ group, kind }, metadata.name ?? '', [invalidField('kind', kind, `must be ${expected}`)])
}

const inStep = (exchange: Exchange): Exchange =>
  isPod(exchange.object!) ? { ...exchange, object: addressesInStep(exchange.object as Pod) } : exchange

export const decode: Stage = (exchange) => {
  const decoded = exchange.body ? patched(exchange, exchange.body) : sent(exchange)
  const right = isStatus(decoded) ? decoded : ofRightKind(decoded)
  return isStatus(right) ? right : ownersOnce(inStep(right))
}
