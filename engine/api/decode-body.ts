/**
 * Parses a request body, checks its kind and apiVersion against the endpoint, and decodes it. Errors are messages for a
 * 400 response.
 *
 * Upstream: staging/src/k8s.io/apimachinery/pkg/runtime/serializer/json/{json,meta}.go,
 * staging/src/k8s.io/apiserver/pkg/endpoints/handlers/{create,rest}.go
 */

import { utf8Bytes } from '../std/base64.ts'
import { isExactNumber } from '../std/exact-number.ts'
import { goQuote } from '../std/go-text.ts'
import { type Duplicates, parseJson } from '../std/json.ts'
import { readCustom } from './custom/read.ts'
import { type Decoded, decode, type FieldValidation } from './decode.ts'
import type { Draft } from './object.ts'
import type { CustomKind, TypeName } from './schema.ts'
import { joinGroupVersion, kindOfObject, splitGroupVersion } from './schema-table.ts'

/** The kind that an endpoint accepts. It is also the default for a body that has none. */
export interface Expected {
  readonly group: string
  readonly version: string
  readonly kind: string
  readonly type: TypeName
  readonly custom?: CustomKind
  /** An older apiVersion that is also accepted. */
  readonly formerly?: string
}

/** Raw text or an already parsed value. */
export type Body = { readonly text: string } | { readonly value: unknown }

export type DecodedBody =
  | { readonly object: Draft; readonly strictErrors: readonly string[] }
  | { readonly problem: string }

interface Identity {
  readonly apiVersion: string
  readonly kind: string
}

const SCHEME = '"pkg/runtime/scheme.go:111"'

/** Kinds that are registered in every group version. */
const EVERYWHERE: Readonly<Record<string, string>> = {
  Status: 'v1.Status',
  DeleteOptions: 'v1.DeleteOptions',
  CreateOptions: 'v1.CreateOptions',
  UpdateOptions: 'v1.UpdateOptions',
  PatchOptions: 'v1.PatchOptions',
  GetOptions: 'v1.GetOptions',
  ListOptions: 'v1.ListOptions',
  WatchEvent: 'v1.WatchEvent',
}

const SUMMARY_LENGTH = 30

const hexOf = (bytes: readonly number[]): string => bytes.map((byte) => byte.toString(16).padStart(2, '0')).join('')

/** The start of a body for error messages: as text if it looks like JSON, otherwise in hex. */
export function summaryOf(text: string): string {
  if (text === '') return '<empty>'
  if (text.startsWith('{')) return text.length > SUMMARY_LENGTH ? `${text.slice(0, SUMMARY_LENGTH)} ...` : text
  const bytes = utf8Bytes(text.slice(0, SUMMARY_LENGTH + 1))
  const isLong = utf8Bytes(text.slice(0, SUMMARY_LENGTH + 1)).length > SUMMARY_LENGTH
  return `${hexOf(bytes.slice(0, SUMMARY_LENGTH))}${isLong ? ' ...' : ''}`
}

const unrecognized = ({ kind }: Pick<Expected, 'kind'>, why: string, text: string): string =>
  `the object provided is unrecognized (must be of type ${kind}): ${why} (${summaryOf(text)})`

const cannotHandle = ({ apiVersion, kind }: Identity, expected: Expected, why: string): string =>
  `${kind} in version "${splitGroupVersion(apiVersion)[0]}" cannot be handled as a ${expected.kind}: ${why}`

const HEAD = 'struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }'

function wordFor(value: unknown): string {
  if (Array.isArray(value)) return 'array'
  if (isExactNumber(value)) return 'number'
  const word = typeof value
  return word === 'boolean' ? 'bool' : word
}

/** The error from reading kind and apiVersion, if any. */
function headProblem(value: unknown): string | undefined {
  if (value === null || value === undefined) return undefined
  if (wordFor(value) !== 'object') return `json: cannot unmarshal ${wordFor(value)} into Go value of type ${HEAD}`
  for (const [name, inner] of Object.entries(value))
    if ((name === 'apiVersion' || name === 'kind') && inner !== null && typeof inner !== 'string')
      return `json: cannot unmarshal ${wordFor(inner)} into Go struct field .${name} of type string`
  return undefined
}

/** The same error as a full message, for a value parsed from `text`. */
export function headRefusal(value: unknown, kind: string, text: string): string | undefined {
  const mistake = headProblem(value)
  return mistake && unrecognized({ kind }, `couldn't get version/kind; json parse error: ${mistake}`, text)
}

/** Custom resources must specify kind and apiVersion. */
function unsaid({ apiVersion, kind }: Partial<Identity>, { custom }: Expected, text: string): string | undefined {
  if (!custom || (apiVersion && kind)) return undefined
  return `Object '${kind ? 'apiVersion' : 'Kind'}' is missing in '${text}'`
}

/** The body's kind and apiVersion, defaulted from the endpoint. */
function identityOf(value: unknown, expected: Expected): Identity | { readonly problem: string } {
  const mistake = headProblem(value)
  if (mistake) return { problem: `couldn't get version/kind; json parse error: ${mistake}` }
  const { apiVersion, kind } = (value ?? {}) as { apiVersion?: string; kind?: string }
  if (apiVersion && apiVersion.split('/').length > 2)
    return { problem: `unexpected GroupVersion string: ${apiVersion}` }
  return { apiVersion: apiVersion || joinGroupVersion(expected.group, expected.version), kind: kind || expected.kind }
}

/** `v1.Pod` */
const goNameOf = ({ apiVersion, kind }: Identity): string => `${splitGroupVersion(apiVersion)[0]}.${kind}`

/** Upstream's internal type, such as `core.Pod`. Both Event groups share one. */
export function internalName({ type, kind }: Pick<Expected, 'type' | 'kind'>): string {
  const group = type.slice(0, type.indexOf('.'))
  return `${group === 'events' ? 'core' : group}.${kind}`
}

/** Group versions that are no longer served but are still registered upstream, with their kinds. */
const FORMER: Readonly<Record<string, string>> = {
  'admissionregistration.k8s.io/v1alpha1':
    'MutatingAdmissionPolicy MutatingAdmissionPolicyBinding ValidatingAdmissionPolicy ValidatingAdmissionPolicyBinding',
  'admissionregistration.k8s.io/v1beta1':
    'MutatingAdmissionPolicy MutatingAdmissionPolicyBinding MutatingWebhookConfiguration ValidatingAdmissionPolicy ValidatingAdmissionPolicyBinding ValidatingWebhookConfiguration',
  'apiextensions.k8s.io/v1beta1': 'CustomResourceDefinition',
  'apiregistration.k8s.io/v1beta1': 'APIService',
  'apps/v1beta1': 'ControllerRevision Deployment Scale StatefulSet',
  'apps/v1beta2': 'ControllerRevision DaemonSet Deployment ReplicaSet Scale StatefulSet',
  'authentication.k8s.io/v1alpha1': 'SelfSubjectReview',
  'authentication.k8s.io/v1beta1': 'SelfSubjectReview TokenReview',
  'authorization.k8s.io/v1beta1':
    'LocalSubjectAccessReview SelfSubjectAccessReview SelfSubjectRulesReview SubjectAccessReview',
  'autoscaling/v1': 'Scale',
  'batch/v1beta1': 'CronJob',
  'certificates.k8s.io/v1beta1': 'CertificateSigningRequest',
  'coordination.k8s.io/v1beta1': 'Lease',
  'discovery.k8s.io/v1beta1': 'EndpointSlice',
  'events.k8s.io/v1beta1': 'Event',
  'extensions/v1beta1': 'DaemonSet Deployment Ingress NetworkPolicy ReplicaSet Scale',
  'flowcontrol.apiserver.k8s.io/v1beta1': 'FlowSchema PriorityLevelConfiguration',
  'flowcontrol.apiserver.k8s.io/v1beta2': 'FlowSchema PriorityLevelConfiguration',
  'flowcontrol.apiserver.k8s.io/v1beta3': 'FlowSchema PriorityLevelConfiguration',
  'networking.k8s.io/v1beta1': 'IPAddress Ingress IngressClass ServiceCIDR',
  'node.k8s.io/v1alpha1': 'RuntimeClass',
  'node.k8s.io/v1beta1': 'RuntimeClass',
  'policy/v1beta1': 'PodDisruptionBudget',
  'rbac.authorization.k8s.io/v1alpha1': 'ClusterRole ClusterRoleBinding Role RoleBinding',
  'rbac.authorization.k8s.io/v1beta1': 'ClusterRole ClusterRoleBinding Role RoleBinding',
  'resource.k8s.io/v1beta1': 'DeviceClass ResourceClaim ResourceClaimTemplate ResourceSlice',
  'resource.k8s.io/v1beta2': 'DeviceClass ResourceClaim ResourceClaimTemplate ResourceSlice',
  'scheduling.k8s.io/v1beta1': 'PriorityClass',
  'storage.k8s.io/v1alpha1': 'CSIStorageCapacity VolumeAttachment VolumeAttributesClass',
  'storage.k8s.io/v1beta1': 'CSIDriver CSINode CSIStorageCapacity StorageClass VolumeAttachment VolumeAttributesClass',
}

const wasOnce = ({ apiVersion, kind }: Identity): boolean => FORMER[apiVersion]?.split(' ').includes(kind) === true

/** Kinds that are registered without being a resource: lists and the common kinds. */
const isRegistered = ({ apiVersion, kind }: Identity): boolean =>
  EVERYWHERE[kind] !== undefined ||
  (apiVersion === 'v1' && kind === 'List') ||
  (kind.endsWith('List') && kindOfObject(apiVersion, kind.slice(0, -'List'.length))?.verbs.includes('list') === true)

const notRegistered = ({ apiVersion, kind }: Identity): string =>
  `no kind "${kind}" is registered for version "${apiVersion}" in scheme ${SCHEME}`

const otherVersion = (said: string, wanted: string): string =>
  `the API version in the data (${said}) does not match the expected API version (${wanted})`

/** The error for a kind that the endpoint does not accept. */
function refusalOf(identity: Identity, expected: Expected): string | undefined {
  const { apiVersion, kind } = identity
  const wanted = joinGroupVersion(expected.group, expected.version)
  if (apiVersion === wanted && (kind === expected.kind || expected.custom)) return undefined
  if (apiVersion === expected.formerly && kind === expected.kind) return undefined
  if (expected.custom) return otherVersion(apiVersion, wanted)
  const known = kindOfObject(apiVersion, kind)
  if (kind === expected.kind && wasOnce(identity)) return otherVersion(apiVersion, wanted)
  if (!known && !isRegistered(identity)) return cannotHandle(identity, expected, notRegistered(identity))
  if (known && internalName(known) === internalName(expected)) return otherVersion(apiVersion, wanted)
  const go = EVERYWHERE[kind] ?? goNameOf(identity)
  return cannotHandle(identity, expected, `converting (${go}) to (${internalName(expected)}): unknown conversion`)
}

interface Parsed {
  readonly value: unknown
  readonly text: () => string
  readonly duplicates?: Duplicates
}

function parse(body: Body, expected: Expected): Parsed | { readonly problem: string } {
  if ('value' in body) return { value: body.value, text: () => JSON.stringify(body.value) ?? '' }
  const parsed = parseJson(body.text)
  const why = 'problem' in parsed && `couldn't get version/kind; json parse error: ${parsed.problem}`
  return why ? { problem: unrecognized(expected, why, body.text) } : { ...(parsed as Parsed), text: () => body.text }
}

/** The error for a patch that changes the kind. */
export function kindChange(value: unknown, expected: Expected): string | undefined {
  const identity = identityOf(value, expected)
  if ('problem' in identity) return identity.problem
  const { apiVersion, kind } = identity
  if (kind === expected.kind && splitGroupVersion(apiVersion)[1] === expected.group && kindOfObject(apiVersion, kind))
    return undefined
  const known = kindOfObject(apiVersion, kind) || isRegistered(identity)
  if (!known) return notRegistered(identity)
  return `converting (${EVERYWHERE[kind] ?? goNameOf(identity)}) to (${internalName(expected)}): unknown conversion`
}

type Metadata = { readonly managedFields?: unknown } | null

/** An empty managedFields list resets ownership. Decoding drops empty lists, so it is rewritten as one empty entry. */
function forgettingOwners(value: unknown): unknown {
  const metadata = (value as Draft | null | undefined)?.metadata as Metadata | undefined
  const owners = metadata?.managedFields
  if (!Array.isArray(owners) || owners.length > 0) return value
  return { ...(value as Draft), metadata: { ...metadata, managedFields: [{}] } }
}

/** This DaemonSet annotation is an integer in the internal type, so it must parse. */
function uncounted({ metadata }: Draft): string | undefined {
  const { annotations = {} } = (metadata ?? {}) as { readonly annotations?: Readonly<Record<string, string>> }
  const count = annotations['deprecated.daemonset.template.generation']
  return count === undefined || /^[+-]?\d+$/.test(count)
    ? undefined
    : `strconv.ParseInt: parsing ${goQuote(count)}: invalid syntax`
}

/** A value as an object of the expected kind. */
export function readAs(
  { type, custom: kind }: Pick<Expected, 'type' | 'custom'>,
  value: unknown,
  mode: FieldValidation,
  duplicates?: Duplicates,
): Decoded {
  const given = forgettingOwners(value)
  if (kind) return readCustom(given, kind, mode, duplicates)
  const decoded = decode(given, type, mode, duplicates)
  const error = type === 'apps.v1.DaemonSet' ? (decoded.error ?? uncounted(decoded.object)) : undefined
  return error === undefined ? decoded : { ...decoded, error }
}

/** Returns the decoded object or an error message. */
export function decodeBody(body: Body, expected: Expected, mode: FieldValidation): DecodedBody {
  const parsed = parse(body, expected)
  if ('problem' in parsed) return parsed
  const identity = identityOf(parsed.value, expected)
  if ('problem' in identity) return { problem: unrecognized(expected, identity.problem, parsed.text()) }
  const missing = unsaid((parsed.value ?? {}) as Partial<Identity>, expected, parsed.text())
  if (missing) return { problem: unrecognized(expected, missing, parsed.text()) }
  const refusal = refusalOf(identity, expected)
  if (refusal) return { problem: refusal }
  const { object, strictErrors, error } = readAs(expected, parsed.value, mode, parsed.duplicates)
  if (error !== undefined) return { problem: cannotHandle(identity, expected, error) }
  return { object: named(object, identity), strictErrors }
}

/** Sets kind and apiVersion, keeping the reference if they are already set. */
const named = (object: Draft, { apiVersion, kind }: Identity): Draft =>
  object.apiVersion === apiVersion && object.kind === kind ? object : { ...object, apiVersion, kind }
