/**
 * Validation of an IngressClass's controller name and parameters reference.
 *
 * Upstream: pkg/apis/networking/validation/validation.go (ValidateIngressClass)
 */
import { pathSegment } from '../../../api/path-segment.ts'
import type { Problem } from '../../../api/problem.ts'
import type { IngressClass, IngressClassParametersReference } from '../../../api/types.generated.ts'
import { all, at, type Check, FINE, like, need } from '../../../api/validate/check.ts'
import { dnsLabel, dnsSubdomain } from '../../../api/validate/formats.ts'
import { unchanged } from '../../../api/validate/immutable.ts'
import { forbidden, invalid, notSupported, required, tooLong } from '../../../api/validate/problems.ts'

const MOST_LETTERS = 250
const PATH = "[A-Za-z0-9/\\-._~%!$&'()*+,;=:]+"
const WHOLE_PATH = new RegExp(`^${PATH}$`)

/** `example.com/controller` */
export const domainPrefixed: Check<string> = (text, path) => {
  if (text === '') return [required(path)]
  const slash = text.indexOf('/')
  if (slash <= 0 || slash === text.length - 1)
    return [invalid(path, text, 'must be a domain-prefixed path (such as "acme.io/foo")')]
  const [host, rest] = [text.slice(0, slash), text.slice(slash + 1)]
  return [
    ...like(dnsSubdomain)(host, path),
    ...(WHOLE_PATH.test(rest) ? FINE : [invalid(path, rest, `Invalid path (regex used for validation is '${PATH}')`)]),
  ]
}

/** Validates a TypedLocalObjectReference. */
export const typedReference = all<{ readonly apiGroup?: string; readonly kind: string; readonly name: string }>(
  at('apiGroup', like(dnsSubdomain)),
  need('kind', like(pathSegment)),
  need('name', like(pathSegment)),
)

const SCOPES = ['Cluster', 'Namespace']

const scope: Check<IngressClassParametersReference> = ({ scope: where, namespace }, path) => {
  if (where === undefined) return [required(`${path}.scope`)]
  const field = `${path}.namespace`
  if (!SCOPES.includes(where)) return [notSupported(`${path}.scope`, where, SCOPES)]
  if (where === 'Cluster')
    return namespace === undefined ? FINE : [forbidden(field, "`parameters.scope` is set to 'Cluster'")]
  if (namespace === undefined) return [required(field, "`parameters.scope` is set to 'Namespace'")]
  return like(dnsLabel)(namespace, field)
}

const parameters: Check<IngressClassParametersReference> = all(typedReference, scope)

export function validateIngressClass({ spec = {} }: IngressClass): readonly Problem[] {
  const { controller = '', parameters: where } = spec
  return [
    ...(controller.length > MOST_LETTERS ? [tooLong('spec.controller', MOST_LETTERS)] : FINE),
    ...domainPrefixed(controller, 'spec.controller'),
    ...(where ? parameters(where, 'spec.parameters') : FINE),
  ]
}

export const validateIngressClassUpdate = (object: IngressClass, old: IngressClass): readonly Problem[] => [
  ...unchanged('spec.controller', object.spec?.controller ?? '', old.spec?.controller ?? ''),
  ...validateIngressClass(object),
]
