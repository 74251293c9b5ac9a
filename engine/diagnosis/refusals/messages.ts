/**
 * Turns the message of a refused request into typed data. The message may stand inside other text, such as a log line.
 *
 * Parses text from: the authorizers, admission plugins and validation of the API server, and kubectl.
 */

import { REFUSAL_PHRASES } from '../../apiserver/admission/refusal-phrases.ts'
import { unique } from '../../std/lists.ts'
import type { LimitViolation, QuotaExcess } from '../causes/refusals/admission.ts'
import type { AccessRequest } from '../causes/refusals/authorization.ts'
import { type FieldError, parseFieldErrors } from './field-messages.ts'

export type Refusal =
  | { readonly type: 'unauthorized' }
  | { readonly type: 'forbidden'; readonly request: AccessRequest }
  | { readonly type: 'escalation'; readonly user: string }
  | {
      readonly type: 'pod-security'
      readonly level: string
      readonly checks: readonly string[]
      readonly remedies: readonly string[]
      readonly isWarning: boolean
    }
  | { readonly type: 'quota'; readonly quota: string; readonly excesses: readonly QuotaExcess[] }
  | {
      readonly type: 'quota-resources'
      readonly quota: string
      readonly resources: readonly string[]
      readonly containers: readonly string[]
    }
  | { readonly type: 'limit-range'; readonly violation: LimitViolation }
  | { readonly type: 'policy'; readonly name: string; readonly reason: string }
  | {
      readonly type: 'webhook-denied' | 'webhook-failed' | 'webhook-untrusted'
      readonly name: string
      readonly reason: string
    }
  | { readonly type: 'no-namespace' | 'terminating-namespace'; readonly name: string }
  | { readonly type: 'no-service-account'; readonly name: string; readonly namespace: string }
  | { readonly type: 'no-priority-class' | 'no-runtime-class'; readonly name: string }
  | { readonly type: 'invalid'; readonly kind: string; readonly name: string; readonly errors: readonly FieldError[] }
  | { readonly type: 'base64' | 'quantity' }
  | { readonly type: 'unknown-field'; readonly path: string }
  | { readonly type: 'no-kind'; readonly kind: string; readonly apiVersion: string }
  | { readonly type: 'exists' | 'modified'; readonly resource: string; readonly name: string }
  | { readonly type: 'apply-conflict'; readonly manager: string; readonly paths: readonly string[] }

const MAX_MESSAGE_LENGTH = 8000

/** `cpu=2,pods=1` */
const amountsOf = (text: string): ReadonlyMap<string, string> =>
  new Map(text.split(',').map((pair) => [pair.split('=')[0]!, pair.split('=')[1] ?? '']))

function excessesOf(requested: string, used: string, limited: string): readonly QuotaExcess[] {
  return [...amountsOf(limited)].map(([resource, limit]) => ({
    resource,
    requested: amountsOf(requested).get(resource) ?? '0',
    used: amountsOf(used).get(resource) ?? '0',
    limit,
  }))
}

/** `runAsNonRoot != true (pod or container "x" must set securityContext.runAsNonRoot=true), ...` */
function podSecurityOf(level: string, violations: string, isWarning: boolean): Refusal {
  const found = [...violations.matchAll(/(?:^|, )([^(),]+) \(([^()]*)\)/g)]
  return {
    type: 'pod-security',
    level,
    checks: found.map(([, check]) => check!),
    remedies: found.map(([, , remedy]) => remedy!),
    isWarning,
  }
}

/** A group that did not take part in the match is empty. */
type Reader = (...groups: string[]) => Refusal

const inSequence = (...parts: readonly RegExp[]): RegExp => new RegExp(parts.map(({ source }) => source).join(''))

const POD_SECURITY_DETAILS = / "(\w+):[^"]*": (.*)/

/** The text of a policy or a webhook comes first, because it may look like any other. */
const PATTERNS: readonly (readonly [RegExp, Reader])[] = [
  [
    /ValidatingAdmissionPolicy '([^']+)'(?: with binding '[^']+')? denied request: (.*)/,
    (name, reason) => ({ type: 'policy', name, reason }),
  ],
  [
    /admission webhook "([^"]+)" denied the request(?:: (.*))?/,
    (name, reason) => ({ type: 'webhook-denied', name, reason }),
  ],
  [/failed calling webhook "([^"]+)": .*x509: (.*)/, (name, reason) => ({ type: 'webhook-untrusted', name, reason })],
  [/failed calling webhook "([^"]+)": (.*)/, (name, reason) => ({ type: 'webhook-failed', name, reason })],
  [
    /(?:"([^"\s]+)" is forbidden: )?User "([^"]+)" cannot (\w+) resource "([^"]+)" in API group "([^"]*)"(?: in the namespace "([^"]+)")?/,
    (name, user, verb, resource, group, namespace) => ({
      type: 'forbidden',
      request: { user, verb, group, resource, namespace, name },
    }),
  ],
  [
    /User "([^"]+)" cannot (\w+) path "([^"]+)"/,
    (user, verb, resource) => ({
      type: 'forbidden',
      request: { user, verb, group: '', resource, namespace: '', name: '' },
    }),
  ],
  [/user "([^"]+)" \(groups=.*is attempting to grant RBAC permissions/, (user) => ({ type: 'escalation', user })],
  [
    inSequence(REFUSAL_PHRASES['pod-security'].violated, POD_SECURITY_DETAILS),
    (level, violations) => podSecurityOf(level, violations, false),
  ],
  [
    inSequence(/would violate PodSecurity/, POD_SECURITY_DETAILS),
    (level, violations) => podSecurityOf(level, violations, true),
  ],
  [
    inSequence(REFUSAL_PHRASES.quota.exceeded, /: ([\w.-]+), requested: (\S+), used: (\S+), limited: ([\w./=,-]*\w)/),
    (quota, requested, used, limited) => ({ type: 'quota', quota, excesses: excessesOf(requested, used, limited) }),
  ],
  [
    inSequence(REFUSAL_PHRASES.quota.unspecified, /: ([\w.-]+): must specify (.*)/),
    (quota, list) => ({
      type: 'quota-resources',
      quota,
      resources: list.split('; ').map((item) => item.split(' ')[0]!),
      containers: unique([...list.matchAll(/ for: ([a-z0-9,-]+)/g)].flatMap(([, names]) => names!.split(','))),
    }),
  ],
  [
    inSequence(REFUSAL_PHRASES['limit-range'].bound, / (\w+) is ([\d.]*\w+)(?:, but \w+ is ([\d.]*\w+))?/),
    (bound, resource, per, allowed, given) => ({
      type: 'limit-range',
      violation: {
        bound: bound === 'minimum' ? 'minimum' : 'maximum',
        resource,
        per,
        allowed,
        ...(given && { given }),
      },
    }),
  ],
  [
    inSequence(REFUSAL_PHRASES['limit-range'].ratio, / (\w+) is ([\d.]*\w+)(?:, but provided ratio is ([\d.]+))?/),
    (resource, per, allowed, ratio) => ({
      type: 'limit-range',
      violation: { bound: 'ratio', resource, per, allowed, ...(ratio && { given: String(Number.parseFloat(ratio)) }) },
    }),
  ],
  [/in namespace (\S+) because it is being terminated/, (name) => ({ type: 'terminating-namespace', name })],
  [/namespaces "([^"]+)" not found/, (name) => ({ type: 'no-namespace', name })],
  [
    inSequence(/error looking up service account ([^/\s]+)\/([^:\s]+): /, REFUSAL_PHRASES['service-account'].missing),
    (namespace, name) => ({ type: 'no-service-account', namespace, name }),
  ],
  [/no PriorityClass with name (\S+) was found/, (name) => ({ type: 'no-priority-class', name })],
  [/RuntimeClass "([^"]+)" not found/, (name) => ({ type: 'no-runtime-class', name })],
  [
    /\b([A-Z]\w*)(?:\.[a-z0-9.-]+)? "([^"]*)" is invalid: ([\s\S]*)/,
    (kind, name, errors) => ({ type: 'invalid', kind, name, errors: parseFieldErrors(errors) }),
  ],
  // What `kubectl edit` writes above the object.
  [
    /^# ([a-z][\w.-]*) "([^"]*)" was not valid:\n([\s\S]*)/m,
    (kind, name, errors) => ({ type: 'invalid', kind, name, errors: parseFieldErrors(errors.replace(/^# /gm, '')) }),
  ],
  [/illegal base64 data at input byte/, () => ({ type: 'base64' })],
  [/quantities must match the regular expression|unable to parse quantity's suffix/, () => ({ type: 'quantity' })],
  [/unknown field "([^"]+)"/, (path) => ({ type: 'unknown-field', path })],
  [/no matches for kind "([^"]+)" in version "([^"]*)"/, (kind, apiVersion) => ({ type: 'no-kind', kind, apiVersion })],
  [/([a-z][a-z0-9.-]*) "([^"]+)" already exists/, (resource, name) => ({ type: 'exists', resource, name })],
  [
    /Operation cannot be fulfilled on (\S+) "([^"]+)": the object has been modified/,
    (resource, name) => ({ type: 'modified', resource, name }),
  ],
  [
    /Apply failed with \d+ conflicts?: conflicts? with "([^"]+)"([\s\S]*)/,
    (manager, rest) => ({
      type: 'apply-conflict',
      manager,
      paths: rest.split('conflicts with')[0]!.match(/(?<=[-:] \.)\S+/g) ?? [],
    }),
  ],
  [/\bUnauthorized\b|asked for the client to provide credentials/, () => ({ type: 'unauthorized' })],
]

export function parseRefusal(message: string): Refusal | undefined {
  // A JSON body or a structured log line escapes the quotes.
  const text = message.slice(0, MAX_MESSAGE_LENGTH).replace(/\\+"/g, '"')
  for (const [pattern, read] of PATTERNS) {
    const match = pattern.exec(text)
    if (match) return read(...match.slice(1).map((group) => group ?? ''))
  }
  return undefined
}
