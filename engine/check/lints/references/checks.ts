/**
 * Builds the lint checks that report a reference to a missing object, or to a missing port, key or container of it. An edge is a reference
 * from one manifest (`from`) to another object (`target`), and its purpose says what it is for, such as `backend`. `checkEdges` takes a
 * purpose, the message for a missing target, and optionally a further check for a target that exists.
 */
import { memoize } from '../../../std/cache.ts'
import { type NamedEdge, targetTitle } from '../../graph/edge.ts'
import { isRoute } from '../../graph/routes.ts'
import { pathText, titleOf } from '../../manifests/identity.ts'
import type { Manifest } from '../../manifests/manifest.ts'
import type { Context, Result } from '../lint.ts'
import type { LintInput } from '../lint-input.ts'
import { missingGrant, refusedRoute } from './gateways.ts'
import { checkEdges, notInInput } from './missing-targets.ts'
import { missingContainers, missingKeys } from './parts.ts'
import { missingServicePort } from './ports.ts'

const backendOf = ({ from, target }: NamedEdge): string =>
  `backend ${isRoute(from) ? targetTitle(target) : `Service "${target.name}"`}`

export const missingBackends = checkEdges(
  'backend',
  (edge) => `${backendOf(edge)} is not in the manifests`,
  (edge, lintInput) => [...missingServicePort(edge, lintInput, backendOf(edge)), ...missingGrant(edge, lintInput)],
)

export const missingParents = checkEdges(
  'parent',
  ({ target }) => `${targetTitle(target)} is not in the environment`,
  refusedRoute,
)

export const missingWebhookServices = checkEdges('webhook', notInInput, (edge, lintInput) =>
  missingServicePort(edge, lintInput, targetTitle(edge.target)),
)

export const missingGoverningService = checkEdges(
  'governing-service',
  ({ target }) => `spec.serviceName names Service "${target.name}", which is not in the manifests`,
)

export const missingRole = checkEdges(
  'role',
  ({ target }) => `roleRef names ${target.kind} "${target.name}", which is neither in the manifests nor a default role`,
)

export const missingSubjects = checkEdges('subject', (edge) => `subject ${notInInput(edge)}`)

export const missingIssuers = checkEdges('issuer', notInInput)

const atField = (edge: NamedEdge): string => `${pathText(edge.path)}: ${notInInput(edge)}`

export const missingCredentials = checkEdges('credentials', atField, (edge, lintInput) => [
  ...missingKeys(edge, lintInput),
  ...missingGrant(edge, lintInput),
])

const missingWorkloads = checkEdges('scale-target', atField, missingContainers)

const withMissingObjects = memoize(
  ({ findings = [] }: LintInput) =>
    new Set(findings.filter(({ rule }) => rule === 'missing-object').map(({ object }) => object)),
)

/** Reports an autoscaler whose target is missing, unless the rule `missing-object` has already reported it. */
export const missingScaleTargets = (manifest: Manifest, context: Context): Result =>
  !withMissingObjects(context.lintInput).has(titleOf(manifest)) && missingWorkloads(manifest, context)
