/**
 * Validation of ResourceClaims, ResourceClaimTemplates and DeviceClasses. The specs of claims and templates are
 * immutable.
 *
 * Upstream: pkg/apis/resource/validation/validation.go
 */

import type { KindContext } from '../../api/kind.ts'
import type { Problem } from '../../api/problem.ts'
import type { DeviceClaim, DeviceClass, ResourceClaim, ResourceClaimTemplate } from '../../api/types.generated.ts'
import { at, type Check, each, FINE, itemsOf, must } from '../../api/validate/check.ts'
import { qualifiedName } from '../../api/validate/formats.ts'
import { unchanged } from '../../api/validate/immutable.ts'
import { internalForm } from '../../api/validate/internal-form.ts'
import { forbidden } from '../../api/validate/problems.ts'
import { templateMetadata } from '../core/persistentvolumeclaim/validate-spec.ts'
import { claimStatus } from './claim-status.ts'
import { configuration, deviceClaim, selector } from './requests.ts'

const NOTHING = {}

export const validateClaim = ({ spec }: ResourceClaim): readonly Problem[] =>
  deviceClaim(spec.devices ?? NOTHING, 'spec.devices')

const settled = (type: string, spec: object, old: object): readonly Problem[] =>
  unchanged('spec', internalForm(type, spec, 'resource.v1'), internalForm(type, old, 'resource.v1'))

const ADMIN_LABEL = 'resource.kubernetes.io/admin-access'
const ADMIN_ONLY = `admin access to devices requires the \`${ADMIN_LABEL}: true\` label on the containing namespace`

/** Admin access requires a label on the namespace. */
function adminAccess(
  list: readonly { readonly adminAccess?: boolean }[],
  namespace: string | undefined,
  path: string,
  { get }: KindContext,
): readonly Problem[] {
  const index = list.findIndex((one) => one.adminAccess)
  const isAllowed = () => get('namespaces', namespace ?? '')?.metadata.labels?.[ADMIN_LABEL] === 'true'
  return index < 0 || isAllowed() ? FINE : [forbidden(`${path}[${index}].adminAccess`, ADMIN_ONLY)]
}

const exactly = (requests: DeviceClaim['requests']) => itemsOf(requests).map((request) => request.exactly ?? {})

export function claimAccess(
  { metadata: { namespace }, spec, status }: ResourceClaim,
  context: KindContext,
  door?: string,
): readonly Problem[] {
  if (door === undefined)
    return adminAccess(exactly(spec.devices?.requests), namespace, 'spec.devices.requests', context)
  const results = itemsOf(door === 'status' ? status?.allocation?.devices?.results : [])
  return adminAccess(results, namespace, 'status.allocation.devices.results', context)
}

/** Upstream reports a template's error with a claim's field path. */
export const templateAccess = (
  { metadata: { namespace }, spec }: ResourceClaimTemplate,
  context: KindContext,
  door?: string,
): readonly Problem[] =>
  door === undefined
    ? adminAccess(exactly(spec.spec?.devices?.requests), namespace, 'spec.devices.requests', context)
    : FINE

/** The spec was validated on create and is immutable. */
export const validateClaimUpdate = (
  claim: ResourceClaim,
  old: ResourceClaim,
  subresource: string,
): readonly Problem[] =>
  subresource === 'status' ? claimStatus(claim, old) : settled('ResourceClaimSpec', claim.spec, old.spec)

export const validateTemplate = ({ spec }: ResourceClaimTemplate): readonly Problem[] => [
  ...templateMetadata(spec.metadata ?? NOTHING, 'spec.metadata'),
  ...deviceClaim(spec.spec?.devices ?? NOTHING, 'spec.spec.devices'),
]

export const validateTemplateUpdate = (
  template: ResourceClaimTemplate,
  old: ResourceClaimTemplate,
): readonly Problem[] => [
  ...validateTemplate(template),
  ...settled('ResourceClaimTemplateSpec', template.spec, old.spec),
]

const extendedName: Check<string> = must(
  (name) => name.includes('/') && qualifiedName(name).length === 0,
  'must be a valid extended resource name',
)

export const validateClass = ({ spec }: DeviceClass): readonly Problem[] => [
  ...at<typeof spec, 'selectors'>('selectors', each(selector))(spec, 'spec'),
  ...at<typeof spec, 'config'>('config', each(configuration))(spec, 'spec'),
  ...(spec.extendedResourceName === undefined
    ? FINE
    : extendedName(spec.extendedResourceName, 'spec.extendedResourceName')),
]
