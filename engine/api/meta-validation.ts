/**
 * ObjectMeta validation for all kinds: name, namespace, labels, annotations, ownerReferences, finalizers and immutable
 * fields.
 *
 * Upstream: staging/src/k8s.io/apimachinery/pkg/api/validation/objectmeta.go
 * Left out: validation of managedFields. The server ignores malformed entries instead.
 */
import { byteLength } from '../std/byte-length.ts'
import { goQuote } from '../std/go-text.ts'
import { equalJson } from './equal.ts'
import type { ObjectMeta, OwnerReference } from './object.ts'
import type { Problem } from './problem.ts'
import type { Format } from './validate/check.ts'
import { asPrefix, dnsLabel, labelValue, qualifiedName } from './validate/formats.ts'
import { asWritten } from './validate/internal-form.ts'
import { forbidden, invalid, required, tooLong } from './validate/problems.ts'

const NONE: readonly Problem[] = []

const said = (field: string, value: unknown, details: readonly string[]): readonly Problem[] =>
  details.length === 0 ? NONE : details.map((detail) => invalid(field, value, detail))

export type Metadata = Partial<ObjectMeta>

/** Total size of all annotations of an object. */
const MOST_ANNOTATION_BYTES = 256 * 1024

function nameProblems(meta: Metadata, format: Format): readonly Problem[] {
  const problems: Problem[] = []
  if (meta.generateName)
    problems.push(...said('metadata.generateName', meta.generateName, format(asPrefix(meta.generateName))))
  if (!meta.name) problems.push(required('metadata.name', 'name or generateName is required'))
  else problems.push(...said('metadata.name', meta.name, format(meta.name)))
  return problems
}

function namespaceProblems({ namespace }: Metadata, namespaced: boolean): readonly Problem[] {
  const field = 'metadata.namespace'
  if (!namespaced) return namespace ? [forbidden(field, 'not allowed on this type')] : NONE
  return namespace ? said(field, namespace, dnsLabel(namespace)) : [required(field)]
}

type Texts = Readonly<Record<string, string>>

export function labelProblems(labels: Texts | undefined, field: string): readonly Problem[] {
  if (!labels) return NONE
  let problems = NONE
  for (const key in labels) {
    const found = [...said(field, key, qualifiedName(key)), ...said(field, labels[key], labelValue(labels[key]!))]
    if (found.length > 0) problems = [...problems, ...found]
  }
  return problems
}

export function annotationProblems(annotations: Texts | undefined, field: string): readonly Problem[] {
  if (!annotations) return NONE
  const problems: Problem[] = []
  let size = 0
  for (const key of Object.keys(annotations)) {
    problems.push(...said(field, key, qualifiedName(key.toLowerCase())).map((problem) => quoting(problem, key)))
    size += byteLength(key) + byteLength(annotations[key]!)
  }
  return size > MOST_ANNOTATION_BYTES ? [...problems, tooLong(field, MOST_ANNOTATION_BYTES)] : problems
}

/** Annotation keys are validated in lower case but quoted as written. */
const quoting = (problem: Problem, key: string): Problem => ({
  ...problem,
  message: problem.message.replace(/^Invalid value: "[^"]*"/, () => `Invalid value: ${goQuote(key)}`),
})

const OWNER_FIELD = 'metadata.ownerReferences'

function ownerProblems(owner: OwnerReference): readonly Problem[] {
  const problems: Problem[] = []
  const { apiVersion = '' } = owner
  const parts = apiVersion.split('/')
  const isVersion = parts.length < 3 && parts.at(-1) !== ''
  if (!isVersion) problems.push(invalid(`${OWNER_FIELD}.apiVersion`, apiVersion, 'version must not be empty'))
  for (const key of ['kind', 'name', 'uid'] as const)
    if (!owner[key]) problems.push(invalid(`${OWNER_FIELD}.${key}`, owner[key] ?? '', 'must not be empty'))
  if (owner.apiVersion === 'v1' && owner.kind === 'Event')
    problems.push(invalid(OWNER_FIELD, owner, '/v1, Kind=Event is disallowed from being an owner'))
  return problems
}

function ownersProblems(owners: readonly OwnerReference[] | undefined): readonly Problem[] {
  if (!owners) return NONE
  const problems: Problem[] = []
  let controller: OwnerReference | undefined
  for (const owner of owners) {
    problems.push(...ownerProblems(owner))
    if (!owner.controller) continue
    if (controller) problems.push(twoControllers(owners, controller, owner))
    controller = owner
  }
  return problems
}

const twoControllers = (owners: readonly OwnerReference[], first: OwnerReference, second: OwnerReference): Problem =>
  invalid(
    OWNER_FIELD,
    owners.map((owner) => asWritten('meta.v1.OwnerReference', owner)),
    'Only one reference can have Controller set to true. ' +
      `Found "true" in references for ${first.kind}/${first.name} and ${second.kind}/${second.name}`,
  )

const STANDARD_FINALIZERS: ReadonlySet<string> = new Set(['kubernetes', 'orphan', 'foregroundDeletion'])

function finalizerProblems(finalizers: readonly string[] | undefined): readonly Problem[] {
  if (!finalizers) return NONE
  const problems = finalizers.flatMap((finalizer) => said('metadata.finalizers', finalizer, qualifiedName(finalizer)))
  if (!finalizers.includes('orphan') || !finalizers.includes('foregroundDeletion')) return problems
  return [
    ...problems,
    invalid('metadata.finalizers', finalizers, 'finalizer orphan and foregroundDeletion cannot be both set'),
  ]
}

/** Most kinds require non-standard finalizers to be domain-qualified. */
function ownFinalizerProblems({ finalizers }: Metadata, { plainFinalizers }: MetadataRules): readonly Problem[] {
  if (!finalizers || plainFinalizers) return NONE
  const detail = 'name is neither a standard finalizer name nor is it fully qualified'
  return finalizers.flatMap((finalizer, index) =>
    finalizer.includes('/') || STANDARD_FINALIZERS.has(finalizer)
      ? NONE
      : [invalid(`metadata.finalizers[${index}]`, finalizer, detail)],
  )
}

const FIELD_MANAGER_BYTES = 128

export function fieldManagerProblems(manager: string, field: string): readonly Problem[] {
  if (byteLength(manager) > FIELD_MANAGER_BYTES) return [tooLong(field, FIELD_MANAGER_BYTES)]
  let position = 0
  for (const letter of manager) {
    if (/[^\p{L}\p{M}\p{N}\p{P}\p{S} ]/u.test(letter)) {
      const code = letter.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')
      return [invalid(field, manager, `invalid character U+${code} (at position ${position})`)]
    }
    position += byteLength(letter)
  }
  return NONE
}

export interface MetadataRules {
  readonly namespaced: boolean
  readonly name: Format
  readonly plainFinalizers: boolean
}

const generationProblems = ({ generation }: Metadata): readonly Problem[] =>
  generation !== undefined && generation < 0
    ? [invalid('metadata.generation', generation, 'must be greater than or equal to 0')]
    : NONE

const marksProblems = (meta: Metadata): readonly Problem[] => [
  ...labelProblems(meta.labels, 'metadata.labels'),
  ...annotationProblems(meta.annotations, 'metadata.annotations'),
  ...ownersProblems(meta.ownerReferences),
]

export const metadataProblems = (meta: Metadata, rules: MetadataRules): readonly Problem[] => [
  ...nameProblems(meta, rules.name),
  ...namespaceProblems(meta, rules.namespaced),
  ...generationProblems(meta),
  ...marksProblems(meta),
  ...finalizerProblems(meta.finalizers),
  ...ownFinalizerProblems(meta, rules),
]

const IMMUTABLE = 'field is immutable'

function immutable(meta: Metadata, old: Metadata, key: keyof ObjectMeta): readonly Problem[] {
  return equalJson(meta[key], old[key]) ? NONE : [invalid(`metadata.${key}`, meta[key] ?? '', IMMUTABLE)]
}

function newFinalizerProblems(meta: Metadata, old: Metadata): readonly Problem[] {
  if (!old.deletionTimestamp) return NONE
  const added = (meta.finalizers ?? []).filter((finalizer) => !old.finalizers?.includes(finalizer)).sort()
  if (added.length === 0) return NONE
  const list = `[]string{${added.map(goQuote).join(', ')}}`
  return [
    forbidden(
      'metadata.finalizers',
      `no new finalizers can be added if the object is being deleted, found new finalizers ${list}`,
    ),
  ]
}

const IMMUTABLE_FIELDS = [
  'name',
  'namespace',
  'uid',
  'creationTimestamp',
  'deletionTimestamp',
  'deletionGracePeriodSeconds',
] as const

const decreased = (meta: Metadata, old: Metadata): readonly Problem[] =>
  (meta.generation ?? 0) < (old.generation ?? 0)
    ? [invalid('metadata.generation', meta.generation ?? 0, 'must not be decremented')]
    : NONE

export const metadataUpdateProblems = (meta: Metadata, old: Metadata, rules: MetadataRules): readonly Problem[] => [
  ...newFinalizerProblems(meta, old),
  ...(meta.resourceVersion ? NONE : [invalid('metadata.resourceVersion', '', 'must be specified for an update')]),
  ...decreased(meta, old),
  ...IMMUTABLE_FIELDS.flatMap((key) => immutable(meta, old, key)),
  ...marksProblems(meta),
  ...ownFinalizerProblems(meta, rules),
]
