/**
 * `agnhost webhook`: the admission webhook of the e2e tests. Each path denies or mutates objects that carry a marker.
 *
 * Upstream: test/images/agnhost/webhook
 */

import { plain, serving } from '../../../images/web-server.ts'
import { base64OfText } from '../../../std/base64.ts'
import type { HttpRequest, HttpResponse } from '../../../std/http.ts'
import { pathOf } from '../../../std/http.ts'
import { hours, type Millis, seconds } from '../../../std/time.ts'
import { flagNumber, flagText } from './flags.ts'

type Texts = Readonly<Record<string, string>>

interface Container {
  readonly name: string
}

interface Reviewed {
  readonly metadata?: { readonly name?: string; readonly labels?: Texts }
  readonly data?: Texts
  readonly spec?: { readonly containers?: readonly Container[]; readonly initContainers?: readonly Container[] }
  readonly stdin?: boolean
  readonly container?: string
}

type Verdict = Readonly<Record<string, unknown>>

const FINE: Verdict = { allowed: true }

const refusing = (...reasons: readonly (string | false)[]): Verdict => {
  const message = reasons.filter(Boolean).join(' ')
  return message ? { allowed: false, status: { metadata: {}, message } } : FINE
}

/** Denies with `status.reason` instead of `status.message`, as some upstream handlers do. */
const because = (holds: boolean, reason: string): Verdict =>
  holds ? { allowed: false, status: { metadata: {}, reason } } : FINE

const adding = (path: string, value: unknown): Verdict => ({
  allowed: true,
  patchType: 'JSONPatch',
  patch: base64OfText(JSON.stringify([{ op: 'add', path, value }])),
})

const markOn = (texts: Texts | undefined): string | undefined => texts?.['webhook-e2e-test']

const isMarked = (texts: Texts | undefined): boolean => markOn(texts) === 'webhook-disallow'

const has = (containers: readonly Container[] | undefined, name: string): boolean =>
  containers?.some((one) => one.name === name) === true

/** Each invocation adds the next stage, so that tests can observe the order of webhooks. */
function inStages({ data = {} }: Reviewed): Verdict {
  if (data['mutation-stage-1'] === 'yes') return adding('/data/mutation-stage-2', 'yes')
  return data['mutation-start'] === 'yes' ? adding('/data/mutation-stage-1', 'yes') : FINE
}

const ADDED = 'webhook-added-init-container'
const SIDECAR = 'webhook-added-sidecar'

const withInitContainer = ({ metadata, spec }: Reviewed): Verdict =>
  metadata?.name !== 'webhook-to-be-mutated' || has(spec?.initContainers, ADDED)
    ? FINE
    : adding('/spec/initContainers', [{ image: 'webhook-added-image', name: ADDED, resources: {} }])

type Judge = (object: Reviewed, sidecar: string, operation: string) => Verdict

/** `webhook-disallow` denies writes and `webhook-nondeletable` denies deletion. */
const guarding =
  (what: string, unwanted: string): Judge =>
  ({ data }, _sidecar, operation) =>
    operation === 'DELETE'
      ? because(
          markOn(data) === 'webhook-nondeletable',
          `the ${what} cannot be deleted because it contains unwanted key and value`,
        )
      : because(isMarked(data), `the ${what} contains unwanted ${unwanted}`)

const PATHS: Readonly<Record<string, Judge>> = {
  '/always-deny': () => refusing('this webhook denies all requests'),
  '/add-label': ({ metadata }) =>
    metadata?.labels
      ? adding('/metadata/labels/added-label', 'yes')
      : adding('/metadata/labels', { 'added-label': 'yes' }),
  '/pods': ({ metadata, spec }) =>
    refusing(
      isMarked(metadata?.labels) && 'the pod contains unwanted label;',
      spec?.containers?.some(({ name }) => name.includes('webhook-disallow')) === true &&
        'the pod contains unwanted container name;',
    ),
  '/pods/attach': ({ stdin, container }) =>
    refusing(stdin === true && container === 'container1' && "attaching to pod 'to-be-attached-pod' is not allowed"),
  '/mutating-pods': withInitContainer,
  '/mutating-pods-sidecar': ({ spec }, image) =>
    has(spec?.containers, SIDECAR) ? FINE : adding('/spec/containers/-', { image, name: SIDECAR, resources: {} }),
  '/configmaps': guarding('configmap', 'key and value'),
  '/mutating-configmaps': inStages,
  '/custom-resource': guarding('custom resource', 'data'),
  '/always-allow-delay-5s': () => FINE,
  '/mutating-custom-resource': inStages,
  '/crd': ({ metadata }) => because(isMarked(metadata?.labels), 'the crd contains unwanted label'),
}

interface Review {
  readonly apiVersion: string
  readonly kind: string
  readonly request: {
    readonly uid: string
    readonly operation: string
    readonly object: Reviewed | null
    readonly oldObject: Reviewed | null
  }
}

/** The response delay. `wait-forever` exceeds every webhook timeout. */
function thinking(path: string, { metadata }: Reviewed): Millis {
  if (path === '/always-allow-delay-5s') return seconds(5)
  return path === '/pods' && markOn(metadata?.labels) === 'wait-forever' ? hours(1) : 0
}

function reviewed(request: HttpRequest, sidecar: string): HttpResponse {
  const path = pathOf(request)
  if (path === '/readyz') return plain('ok')
  const judge = PATHS[path]
  if (!judge) return plain('404 page not found\n', 404)
  const { apiVersion, kind, request: asked } = JSON.parse(request.body) as Review
  const object = asked.object ?? asked.oldObject ?? {}
  const response = { uid: asked.uid, ...judge(object, sidecar, asked.operation) }
  return {
    code: 200,
    after: thinking(path, object),
    headers: [['Content-Type', 'application/json']],
    body: JSON.stringify({ kind, apiVersion, response }),
  }
}

export const admissionWebhook = serving({
  ports: (host) => [flagNumber(host, 'port', 443)],
  answer: (request, host) => reviewed(request, flagText(host, 'sidecar-image') ?? ''),
  ends: { SIGTERM: 2, SIGINT: 2 },
})
