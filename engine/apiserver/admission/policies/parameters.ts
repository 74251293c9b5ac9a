/**
 * Resolves a policy binding's paramRef, by name or label selector.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/generic/policy_dispatcher.go (CollectParams)
 * Left out: the upstream bug where parameters of a built-in kind are not found until restart, once the last policy
 * using that kind has been deleted.
 */
import type { KubeObject } from '../../../api/object.ts'
import type { ServedKind } from '../../../api/schema.ts'
import { joinGroupVersion, resourceNameOf } from '../../../api/schema-table.ts'
import { matchesSelector } from '../../../api/selector.ts'
import type { ParamKind, ParamRef } from '../../../api/types.generated.ts'
import { getObject, listObjects } from '../../../etcd/store.ts'
import { type Value, valueOfJson } from '../../../lang/cel/values.ts'
import { kindsIn, storedName } from '../../resources.ts'
import type { AdmissionAttributes } from './attributes.ts'

export interface ParamsError {
  readonly problem: string
  /** The error is in the policy, not in the binding. */
  readonly isOfPolicy?: true
}

export const isParamsError = (found: readonly unknown[] | ParamsError): found is ParamsError => 'problem' in found

const findParamKind = ({ ctx }: AdmissionAttributes, { apiVersion, kind }: ParamKind): ServedKind | undefined =>
  kindsIn(ctx.store).find(
    (served) => served.kind === kind && joinGroupVersion(served.group, served.version) === apiVersion,
  )

function findParamObjects(
  attrs: AdmissionAttributes,
  served: ServedKind,
  ref: ParamRef,
): readonly KubeObject[] | ParamsError {
  const { store, request } = attrs.ctx
  const resource = storedName(resourceNameOf(served))
  const namespace = served.namespaced ? ref.namespace || request.namespace : undefined
  if (served.namespaced && !namespace)
    return { problem: 'cannot use namespaced paramRef in policy binding that matches cluster-scoped resources' }
  if (!served.namespaced && ref.namespace)
    return { problem: 'paramRef.namespace must not be provided for a cluster-scoped `paramKind`' }
  if (!ref.name)
    return listObjects(store, resource, namespace).filter((one) => matchesSelector(ref.selector, one.metadata.labels))
  const found = getObject(store, resource, namespace ? `${namespace}/${ref.name}` : ref.name)
  return found ? [found] : []
}

const NO_PARAMS_FOUND = 'no params found for policy binding with `Deny` parameterNotFoundAction'

/**
 * The policy is evaluated once per returned value. Without a paramKind that is `undefined`, and without a paramRef it
 * is null.
 */
export function collectParams(
  attrs: AdmissionAttributes,
  kind: ParamKind | undefined,
  ref: ParamRef | undefined,
): readonly (Value | undefined)[] | ParamsError {
  if (!kind) return [undefined]
  const served = findParamKind(attrs, kind)
  if (!served)
    return {
      problem: `failed to find resource referenced by paramKind: '${kind.apiVersion}, Kind=${kind.kind}'`,
      isOfPolicy: true,
    }
  if (!ref) return [null]
  const found = findParamObjects(attrs, served, ref)
  if (isParamsError(found)) return found
  if (found.length === 0) return ref.parameterNotFoundAction === 'Allow' ? [] : { problem: NO_PARAMS_FOUND }
  return found.map(valueOfJson)
}
