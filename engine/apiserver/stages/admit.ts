/**
 * The mutating and validating admission stages, which run the plugins that handle a request.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/admission, pkg/kubeapiserver/options/plugins.go
 */

import type { ResourceName } from '../../api/object.ts'
import { isStatus, type Status } from '../../api/status.ts'
import { memoize } from '../../std/cache.ts'
import { lazyPart } from '../../std/part.ts'
import { restrictNode } from '../admission/node-restriction.ts'
import { ADMISSION_PLUGINS, type AdmissionOperation, type AdmissionPlugin } from '../admission/plugins.ts'
import { objectOf, type RequestContext, type Stage } from '../request-context.ts'
import type { Resource } from '../resources.ts'
import type { ApiServer, ServerContext } from '../server.ts'

const dynamicAdmissionModule = lazyPart<typeof import('../admission/policies/dynamic-admission.ts')>('extras')

type Phase = 'mutate' | 'validate'

function operationOf({ request, old }: RequestContext): AdmissionOperation {
  if (request.verb === 'delete' || request.verb === 'deletecollection') return 'delete'
  return old ? 'update' : 'create'
}

type Overrides = ApiServer['admissionPlugins']

const stagesOf = (phase: Phase, plugins: readonly AdmissionPlugin[], overrides?: Overrides): readonly Stage[] =>
  plugins.flatMap((plugin) => ((overrides?.[plugin.name] ?? !plugin.isOffByDefault) && plugin[phase]) || [])

/** The plugin stages for a main resource, by operation. */
const stagesForResource = memoize(({ name }: Resource) => {
  const forOperation = (operation: AdmissionOperation) => {
    const matching = ADMISSION_PLUGINS.filter(
      ({ operations, resources, subresources }) =>
        (!subresources || subresources === 'any') &&
        operations.includes(operation) &&
        (!resources || resources.includes(name)),
    )
    return { plugins: matching, mutate: stagesOf('mutate', matching), validate: stagesOf('validate', matching) }
  }
  return {
    create: forOperation('create'),
    update: forOperation('update'),
    delete: forOperation('delete'),
    connect: forOperation('connect'),
  }
})

/** The resources that the built-in mutating plugins read when the request's object is created. */
export const mutatingAdmissionInputs = (ctx: RequestContext): readonly ResourceName[] =>
  stagesForResource(ctx.resource).create.plugins.flatMap(({ reads }) => reads?.(objectOf(ctx)) ?? [])

const SUBRESOURCE_PLUGINS = ADMISSION_PLUGINS.filter(({ subresources }) => subresources)

const stagesForSubresource = (
  phase: Phase,
  operation: AdmissionOperation,
  { request, resource }: RequestContext,
  overrides: Overrides,
) =>
  stagesOf(
    phase,
    SUBRESOURCE_PLUGINS.filter(
      ({ operations, resources, subresources }) =>
        (subresources === 'any' || subresources!.includes(request.subresource!)) &&
        operations.includes(operation) &&
        (!resources || resources.includes(resource.name)),
    ),
    overrides,
  )

const OBSERVED_PHASES = { mutate: 'mutating', validate: 'validating' } as const

const pluginNameOf = (phase: Phase, stage: Stage): string =>
  ADMISSION_PLUGINS.find((plugin) => plugin[phase] === stage)!.name

function runPhase(phase: Phase, ctx: RequestContext, server: ApiServer, env: ServerContext): RequestContext | Status {
  const operation = operationOf(ctx)
  const overrides = server.admissionPlugins
  const stages = ctx.request.subresource
    ? stagesForSubresource(phase, operation, ctx, overrides)
    : overrides
      ? stagesOf(phase, stagesForResource(ctx.resource)[operation].plugins, overrides)
      : stagesForResource(ctx.resource)[operation][phase]
  let admitted = ctx
  for (const stage of stages) {
    const result = stage(admitted, server, env)
    env.observer?.onStep({
      phase: OBSERVED_PHASES[phase],
      plugin: pluginNameOf(phase, stage),
      before: admitted,
      after: result,
    })
    if (isStatus(result) || result.rejection) return result
    admitted = result
  }
  return admitted
}

/** Runs NodeRestriction for untrusted requests. */
export const admitNodeRequest: Stage = (ctx, server, env) =>
  ctx.request.trusted || server.admissionPlugins?.NodeRestriction === false ? ctx : restrictNode(ctx, server, env)

export const admit: Stage = (ctx, server, env) => {
  const permitted = admitNodeRequest(ctx, server, env)
  return isStatus(permitted) ? permitted : admitMutating(permitted, server, env)
}

/** Runs the built-in mutating plugins, then dynamic admission. */
export const admitMutating: Stage = (ctx, server, env) => {
  const admitted = runPhase('mutate', ctx, server, env)
  if (!server.hasDynamicAdmission || isStatus(admitted)) return admitted
  return dynamicAdmissionModule().runMutatingAdmission(
    admitted,
    (mutated) => runPhase('mutate', mutated, server, env),
    env,
  )
}

export const admitValidating: Stage = (ctx, server, env) => runPhase('validate', ctx, server, env)
