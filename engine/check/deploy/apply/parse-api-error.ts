/**
 * Reads the errors and warnings of the API server into typed fields, so that no later stage needs their text.
 *
 * Parses text from: the API server.
 */
import type { FieldError } from '../../../api/field-error.ts'
import type { Status } from '../../../api/status.ts'
import type { ApiError, ApiErrorType, ApiWarning, WrongType } from '../../model/findings/api-error.ts'
import { minorText } from '../../model/versions/kubernetes-version.ts'

/** How each type of error begins, after the field. */
const ERROR_TYPES: readonly (readonly [start: RegExp, type: ApiErrorType])[] = [
  [/^Required value/, 'required'],
  [/^Invalid value/, 'invalid-value'],
  [/^Unsupported value/, 'unsupported-value'],
  [/^Duplicate value/, 'duplicate-value'],
  [/^Forbidden/, 'forbidden'],
  [/^Not found/, 'not-found'],
  [/^Too long/, 'too-long'],
  [/^Too many/, 'too-many'],
  [/^unknown field ".*"$/s, 'unknown-field'],
  [/^duplicate field ".*"$/s, 'duplicate-field'],
  [/ is forbidden: /, 'denied'],
  [/^namespaces /, 'missing-namespace'],
]

/** `spec.ports: Required value`, `port: Invalid value: 0: must be between 1 and 65535`, `must specify at least one rule` */
const LACKS_VALUE =
  /Required value|required field|Invalid value: (?:""|0|null|"null"|\[\])|Unsupported value: ""|at least|must (?:specify|have|be specified)|\bnil\b|out of range|invalid value; expected/

/** `nodePort: Forbidden: may not be used when type is ClusterIP`, `requests: must be less than or equal to cpu limit` */
const FIELD_CONFLICT =
  /Forbidden|may not|may only|cannot (?:be|set)|can't be|must not|must be (?:less|greater)|only (?:one|allowed)|Required value/

/** `volumeMounts[0].name: Not found: "data"`, `minAvailable and maxUnavailable cannot be both set` */
const INCONSISTENT = /Required value|Forbidden|Not found|cannot be both|already allocated|must have at least/

/** `ports[1].name: Duplicate value: "http"`, `env[1]: hides previous definition of "PORT"` */
const REPEATED = /duplicate|hides previous|must be unique/i

/** `spec.rules[0].host: Required value`, `name: Invalid value: ""` */
const BLANK_KEY = /(\w+)(?:\[\d+\])?: (?:Required value|Invalid value: "")/

function wrongTypeIn(text: string): WrongType | undefined {
  // `cannot unmarshal number into Go struct field EnvVar.spec.containers.env.value of type string`
  const decoded = /cannot unmarshal (\w+) .*of type (.+)$/s.exec(text)
  if (decoded)
    return { actual: decoded[1] === 'bool' ? 'boolean' : decoded[1]!, expected: decoded[2]!, foundBy: 'decoder' }
  // `spec.size in body must be of type integer: "boolean"`
  const validated = /of type ([\w,]+): "(\w+)"/.exec(text)
  return validated ? { actual: validated[2]!, expected: validated[1]!, foundBy: 'schema' } : undefined
}

/** @param text The whole error, which may begin with `field` and a colon. */
export function parseApiError(field: string, text: string): ApiError {
  const explanation = text.startsWith(`${field}: `) ? text.slice(field.length + 2) : text
  const invalidString = /Invalid value: "([^"]+)"/.exec(text)?.[1]
  const blankKey = BLANK_KEY.exec(text)?.[1]
  const wrongType = wrongTypeIn(text)
  return {
    type: ERROR_TYPES.find(([start]) => start.test(explanation))?.[1] ?? 'other',
    field,
    text,
    textWithoutValue: text.replace(/: Invalid value: .*: /s, ': '),
    ...(invalidString && { invalidString }),
    ...(blankKey && { blankKey }),
    ...(wrongType && { wrongType }),
    ...(text.includes('some validation rules were not checked') && { followsOtherErrors: true }),
    ...(text.includes('`selector` does not match') && { comparesWithSelector: true }),
    lacksValue: LACKS_VALUE.test(text),
    conflictsWithOtherField: FIELD_CONFLICT.test(text),
    isInconsistent: INCONSISTENT.test(text),
    isRepeated: REPEATED.test(text),
    isTooLong: text.includes('no more than'),
    forbidsChange: /immutable|Forbidden|cannot change/.test(text),
  }
}

export const parseFieldError = ({ field, message }: FieldError): ApiError =>
  parseApiError(field, `${field}: ${message}`)

/** The first string of the error that contains `part`: `web-db` for `web` in `name: Invalid value: "web-db": …`. */
export const rejectedStringWith = ({ text }: ApiError, part: string): string | undefined =>
  text.split('"').find((piece) => piece.includes(part))

/** The name in `volumeMounts[0].name: Not found: "data"`. */
export const parseMissingEntry = ({ text }: ApiError): string | undefined => /Not found: "(.*)"/.exec(text)?.[1]

/** The field of `unknown field "spec.replica"`. */
export const parseUnknownField = (text: string): string | undefined => /^unknown field "(.*)"$/s.exec(text)?.[1]

/** The API server names no value in a decoding error. This is the error in the form that validation uses, with field and value. */
export function parseDecodeError(field: string, shownValue: string | undefined, decoderError: string): ApiError {
  const value = shownValue === undefined ? '' : ` ${shownValue}:`
  return parseApiError(field, `${field}: Invalid value:${value} ${decoderError.replace(/^json: /, '')}`)
}

export type Rejection =
  /** `validation`: invalid fields. `strict-decoding`: unknown and repeated fields. */
  | { readonly stage: 'validation' | 'strict-decoding'; readonly errors: readonly ApiError[] }
  /** `decoding`: a value of the wrong type. `request`: the error is about no single field. */
  | { readonly stage: 'decoding' | 'request'; readonly error: ApiError }

const STRICT_ERROR = /(?:unknown|duplicate) field "((?:[^"\\]|\\.)+)"/g

/** `Go struct field ObjectMeta.metadata.labels of type string` */
const GO_FIELD = /Go struct field \w*\.([\w.]+) of type \S/

/** Only validation errors come as structured causes. For the other stages, the fields are read from the message. */
export function parseRejection({ message: text = '', details }: Status): Rejection {
  const invalidFields = (details?.causes ?? []).map(({ field = '', message: explanation = '' }) =>
    parseApiError(field, field ? `${field}: ${explanation}` : explanation),
  )
  if (invalidFields.length > 0) return { stage: 'validation', errors: invalidFields }
  const strictErrors = [...text.matchAll(STRICT_ERROR)].map(([error, field]) => parseApiError(field!, error))
  if (strictErrors.length > 0) return { stage: 'strict-decoding', errors: strictErrors }
  const field = GO_FIELD.exec(text)?.[1]
  if (field === undefined) return { stage: 'request', error: parseApiError('', text) }
  return { stage: 'decoding', error: parseApiError(field, text.replace(/^.*? (?:strict decoding error|json): /s, '')) }
}

/** Deprecation warnings that do not name the version that introduced them. */
const UNDATED_DEPRECATIONS: readonly (readonly [phrase: string, since: number])[] = [
  ['"PreferClose" is deprecated', 35],
  ['spec.externalIPs is deprecated', 36],
]

/** @param header `299 - "spec.externalIPs is deprecated …"` */
export function parseWarning(header: string): ApiWarning {
  const quoted = /^299 \S+ (".*")$/s.exec(header)?.[1]
  const text = quoted ? (JSON.parse(quoted) as string) : header
  const field = parseUnknownField(text) ?? /^(\S+): /.exec(text)?.[1] ?? /field "([^"]+)"/.exec(text)?.[1] ?? ''
  const deprecatedSince =
    UNDATED_DEPRECATIONS.find(([phrase]) => text.includes(phrase))?.[1] ??
    Number(/deprecated (?:in|since) v1\.(\d+)/.exec(text)?.[1] ?? 0)
  return {
    ...parseApiError(field, text),
    ...(deprecatedSince > 0 && { deprecatedSince, namesVersion: text.includes(minorText(deprecatedSince)) }),
    pattern: text.replace(/^\S+: |"[^"]*"|\[\d+]/g, ''),
  }
}

/** What is wrong with a CEL rule of a CRD. */
export type CelProblem =
  /** `rule-cost`: this rule is too costly. `total-cost`: all rules of the schema together are. */
  | { readonly type: 'rule-cost' | 'total-cost' | 'mismatched-types' }
  | { readonly type: 'undefined-fields'; readonly names: readonly string[] }

export function parseCelProblem({ text }: ApiError): CelProblem | undefined {
  if (/estimated (?:rule|messageExpression) cost exceeds/.test(text)) return { type: 'rule-cost' }
  if (/estimated (?:rule|messageExpression) cost total/.test(text)) return { type: 'total-cost' }
  const names = [...text.matchAll(/undefined field '([^']*)'/g)].map(([, name]) => name!)
  if (names.length > 0) return { type: 'undefined-fields', names }
  return text.includes('found no matching overload') ? { type: 'mismatched-types' } : undefined
}
