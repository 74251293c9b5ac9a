/**
 * Converts an HTTP request into an API request. Parse errors are attached to the request and reported only after
 * authorization.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/endpoints/handlers
 */

import type { Draft } from '../../api/object.ts'
import type { ServedKind } from '../../api/schema.ts'
import { failure, type Status } from '../../api/status.ts'
import { isExactNumber } from '../../std/exact-number.ts'
import { exactInteger } from '../../std/int64.ts'
import { parseJson, withPlainNumbers } from '../../std/json.ts'
import { own } from '../../std/own.ts'
import { duplicateKeyErrors } from '../../std/yaml.ts'
import type { Options, PatchType, Request, User, Verb } from '../request.ts'
import { badRequest, unsupportedMediaType } from '../status-errors.ts'
import {
  JSON_TYPE,
  MAX_BODY_BYTES,
  mediaType,
  PROTOBUF_TYPE,
  type ReadBody,
  readBody,
  readYaml,
  tooLarge,
  YAML_TYPE,
} from './body.ts'
import { duplicateFieldPaths } from './duplicate-fields.ts'
import { type HttpRequest, header } from './message.ts'
import { deleteOptions, isTrue, type ReadOptions, readOptions, writeOptions } from './options.ts'
import { readProtobuf } from './protobuf.ts'
import { parseProxyRequest } from './proxy-request.ts'
import type { Route } from './route.ts'
import { firstValue, type Query, type Url } from './url.ts'

type RequestFields = Partial<
  Pick<Request, 'name' | 'body' | 'text' | 'mistakes' | 'options' | 'patchType' | 'unreadable'>
>

const PATCH_TYPES: Readonly<Record<string, PatchType>> = {
  'application/json-patch+json': 'json',
  'application/merge-patch+json': 'merge',
  'application/strategic-merge-patch+json': 'strategic',
  'application/apply-patch+yaml': 'apply',
}

/** Custom resources do not support strategic merge patch. */
const CUSTOM_RESOURCE_PATCH_TYPES = Object.keys(PATCH_TYPES).filter((type) => PATCH_TYPES[type] !== 'strategic')

const unsupportedPatch = ({ custom }: ServedKind): Status =>
  custom
    ? unsupportedMediaType(CUSTOM_RESOURCE_PATCH_TYPES)
    : failure(415, 'UnsupportedMediaType', '415: Unsupported Media Type', {})

const jsonTypeName = (value: unknown): string =>
  Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : isExactNumber(value) ? 'number' : typeof value

const isObject = (value: unknown): value is Draft => jsonTypeName(value) === 'object' && value !== null

const GO_MAP = 'map[string]interface {}'

/** The decoding error message for each patch type. */
const PATCH_ERROR_FORMATS: Readonly<Record<'json' | 'merge' | 'strategic', (problem: string) => string>> = {
  json: (problem) => `error decoding patch: ${problem}`,
  merge: (problem) => `error decoding patch: ${problem}`,
  strategic: (problem) => problem,
}

function jsonPatchBody(value: unknown): RequestFields {
  if (value === null) return { body: [] }
  if (!Array.isArray(value))
    return {
      unreadable: badRequest(
        `error decoding patch: json: cannot unmarshal ${jsonTypeName(value)} into Go value of type []handlers.jsonPatchOp`,
      ),
    }
  return { body: value }
}

function mapPatchBody(value: unknown, type: 'merge' | 'strategic'): RequestFields {
  if (value === null) return type === 'merge' ? { unreadable: badRequest('Invalid JSON Patch') } : { body: {} }
  if (isObject(value)) return { body: value }
  return {
    unreadable: badRequest(
      PATCH_ERROR_FORMATS[type](`json: cannot unmarshal ${jsonTypeName(value)} into Go value of type ${GO_MAP}`),
    ),
  }
}

function patchBody(text: string, type: 'json' | 'merge' | 'strategic'): RequestFields {
  const parsed = parseJson(text)
  if ('problem' in parsed) return { unreadable: badRequest(PATCH_ERROR_FORMATS[type](parsed.problem)) }
  const part = type === 'json' ? jsonPatchBody(parsed.value) : mapPatchBody(parsed.value, type)
  if (!parsed.duplicates) return part
  const heading = type === 'json' ? 'json patch duplicate field' : 'duplicate field'
  return {
    ...part,
    mistakes: duplicateFieldPaths(parsed.value, parsed.duplicates).map((path) => `${heading} "${path}"`),
  }
}

/** An apply body is YAML, which includes JSON. */
function applyBody(text: string): RequestFields {
  const read = readYaml(text)
  if ('problem' in read)
    return { unreadable: badRequest(`error decoding YAML: error converting YAML to JSON: ${read.problem}`) }
  const value = withPlainNumbers(read.value) ?? {}
  if (!isObject(value))
    return {
      unreadable: badRequest(
        `error decoding YAML: error unmarshaling JSON: while decoding JSON: json: cannot unmarshal ${jsonTypeName(value)} into Go value of type ${GO_MAP}`,
      ),
    }
  return { body: value, mistakes: duplicateKeyErrors(text) }
}

const optionFields = (read: ReadOptions): { readonly options: Options } | { readonly unreadable: Status } =>
  'refused' in read ? { unreadable: read.refused } : read

function patchPart(http: HttpRequest, query: Query, { served }: Route): RequestFields {
  const patchType = own(PATCH_TYPES, mediaType(header(http, 'content-type') ?? '') ?? '')
  if (!patchType || (patchType === 'strategic' && served.custom)) return { unreadable: unsupportedPatch(served) }
  const options = optionFields(writeOptions(query, 'patch', patchType))
  if ('unreadable' in options) return { ...options, patchType }
  return { patchType, ...options, ...(patchType === 'apply' ? applyBody(http.body) : patchBody(http.body, patchType)) }
}

const bodyFields = (read: ReadBody): RequestFields => {
  if ('refused' in read) return { unreadable: read.refused }
  return 'text' in read ? read : { body: read.value as Draft, mistakes: read.mistakes }
}

function writePart(http: HttpRequest, query: Query, verb: Verb, route: Route): RequestFields {
  const options = optionFields(writeOptions(query, verb, undefined))
  if ('unreadable' in options) return options
  const kind = route.subresourceKind?.kind ?? route.served.kind
  return { ...options, ...bodyFields(readBody(header(http, 'content-type') ?? '', http.body, kind)) }
}

const INTEGERS: readonly string[] = ['gracePeriodSeconds']

function parsedDeleteBody(type: string | undefined, body: string): ReturnType<typeof readYaml> {
  if (type === PROTOBUF_TYPE) return readProtobuf(body)
  return type === YAML_TYPE ? readYaml(body) : parseJson(body)
}

function deleteBody(http: HttpRequest): { readonly value?: Draft } | { readonly unreadable: Status } {
  if (http.body === '') return {}
  const parsed = parsedDeleteBody(mediaType(header(http, 'content-type') ?? JSON_TYPE), http.body)
  if ('problem' in parsed)
    return { unreadable: badRequest(`couldn't get version/kind; json parse error: ${parsed.problem}`) }
  const value = (withPlainNumbers(parsed.value) ?? {}) as Draft
  return validateDeleteBody(value) ?? { value }
}

function validateDeleteBody(value: Draft): { readonly unreadable: Status } | undefined {
  const { kind, apiVersion } = value
  if (kind !== undefined && kind !== 'DeleteOptions')
    return {
      unreadable: badRequest(
        `no kind "${kind}" is registered for version "${apiVersion}" in scheme "pkg/runtime/scheme.go:111"`,
      ),
    }
  const invalidField = INTEGERS.find(
    (name) => own(value, name) !== undefined && exactInteger(value[name]) === undefined,
  )
  if (!invalidField) return undefined
  const message = `json: cannot unmarshal ${jsonTypeName(own(value, invalidField))} into Go struct field DeleteOptions.${invalidField} of type int64`
  return { unreadable: badRequest(message) }
}

function deletePart(http: HttpRequest, query: Query): RequestFields {
  const body = deleteBody(http)
  if ('unreadable' in body) return body
  return optionFields(deleteOptions(query, body.value))
}

/** Subresources that are proxied to the kubelet take their options from the query. */
const KUBELET_SUBRESOURCES: readonly string[] = ['log', 'exec', 'attach', 'portforward']

const LISTS: readonly string[] = ['command', 'ports']

const parametersOf = (query: Query): Draft =>
  Object.fromEntries([...query].map(([name, values]) => [name, LISTS.includes(name) ? values : values[0]]))

const NO_EXPORT = 'the export parameter, deprecated since v1.14, is no longer supported'

function readPart(query: Query, verb: Verb): RequestFields {
  if (verb !== 'get') return optionFields(readOptions(query))
  if (isTrue(firstValue(query, 'export'))) return { unreadable: badRequest(NO_EXPORT) }
  const resourceVersion = firstValue(query, 'resourceVersion')
  return resourceVersion ? { options: { resourceVersion } } : {}
}

function partFor(http: HttpRequest, url: Url, verb: Verb, route: Route): RequestFields {
  if (http.body.length > MAX_BODY_BYTES) return { unreadable: tooLarge() }
  if (route.subresource === 'proxy') return parseProxyRequest(http, route)
  if (KUBELET_SUBRESOURCES.includes(route.subresource ?? ''))
    return { body: parametersOf(url.query), ...(!header(http, 'upgrade') && { withoutUpgrade: true }) }
  if (verb === 'patch') return patchPart(http, url.query, route)
  if (verb === 'create' || verb === 'update') return writePart(http, url.query, verb, route)
  if (verb === 'delete' || verb === 'deletecollection') return deletePart(http, url.query)
  return readPart(url.query, verb)
}

export function requestFrom(
  http: HttpRequest,
  url: Url,
  route: Route,
  verb: Verb,
  user: User,
  namespace: string | undefined,
): Request {
  const userAgent = header(http, 'user-agent')
  return {
    verb,
    resource: route.resource.name,
    version: route.served.version,
    ...(route.subresource !== undefined && { subresource: route.subresource }),
    ...(namespace !== undefined && { namespace }),
    ...(route.name !== undefined && { name: route.name }),
    user,
    ...(userAgent !== undefined && { userAgent }),
    ...partFor(http, url, verb, route),
  }
}
