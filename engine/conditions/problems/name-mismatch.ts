/** The wording for a selector or a name in a condition of a Check that matched nothing in any run. */

import { suggestionFix } from '../../std/did-you-mean.ts'
import { describePartialObjectMistake, type PartialObjectMistake } from './invalid-partial-object.ts'
import { type CheckProblemText, checkProblemText } from './problem-text.ts'

/** `list` and `field` are CEL source text. `service` is a title: `Service web`. */
export type UnmatchedName =
  /** `list` is undefined for the selector of the client Pods of `reaches`. */
  | { readonly type: 'unmatched-selector'; readonly selector: string; readonly list: string | undefined }
  | { readonly type: 'unknown-service'; readonly host: string; readonly namespace: string }
  | { readonly type: 'service-without-endpoint'; readonly service: string }
  | {
      readonly type: 'unknown-service-port'
      readonly service: string
      readonly port: number
      readonly ports: readonly number[]
    }
  | { readonly type: 'resource-without-objects'; readonly resource: string }
  /** `workload` is undefined for `rolledOut()`, which means all workloads. */
  | { readonly type: 'unknown-workload'; readonly workload: string | undefined }
  | { readonly type: 'empty-list'; readonly list: string }
  | {
      readonly type: 'value-never-seen'
      readonly field: string
      readonly value: string
      readonly list: string
      readonly usualValues?: readonly string[]
    }
  | { readonly type: 'ready-without-manifests' }
  /** `selection` is the kind and the identity of a partial object: `Pod with {name: web}`. */
  | { readonly type: 'unmatched-object'; readonly selection: string }
  | DefinitionMismatch
  | UnmatchedAccessName

/** The condition does not fit the CustomResourceDefinition of its kind. */
type DefinitionMismatch =
  | { readonly type: 'unknown-custom-kind'; readonly apiVersion: string; readonly kind: string }
  | {
      readonly type: 'custom-schema-mismatch'
      readonly kind: string
      readonly field: string
      readonly mistake: PartialObjectMistake
    }
  | { readonly type: 'later-schema-mismatch'; readonly resource: string }

/** A name in the arguments of `can`. */
type UnmatchedAccessName =
  | { readonly type: 'unknown-service-account'; readonly key: string }
  | { readonly type: 'unbound-subject'; readonly kind: string; readonly name: string }
  | { readonly type: 'unknown-custom-resource'; readonly resource: string }
  | { readonly type: 'unknown-namespace'; readonly namespace: string }

/** `suggestion` is an existing name that is close to the one in the condition. */
export type NameMismatch = UnmatchedName & { readonly suggestion?: string | undefined }

function describeAccessName(mismatch: UnmatchedAccessName): CheckProblemText {
  switch (mismatch.type) {
    case 'unknown-service-account':
      return checkProblemText(`there is no ServiceAccount "${mismatch.key}"`, 'Name a ServiceAccount of the manifests.')
    case 'unbound-subject':
      return checkProblemText(
        `no binding names the ${mismatch.kind.toLowerCase()} "${mismatch.name}"`,
        "To ask about anyone without a binding of their own, use 'group:system:authenticated'.",
      )
    case 'unknown-custom-resource':
      return checkProblemText(
        `no CustomResourceDefinition and no role names the resource "${mismatch.resource}"`,
        'Add its CustomResourceDefinition to the manifests.',
      )
    case 'unknown-namespace':
      return checkProblemText(
        `there is no namespace "${mismatch.namespace}"`,
        "Name a namespace of the cluster, or '*' for all.",
      )
  }
}

function describeDefinitionMismatch(mismatch: DefinitionMismatch): CheckProblemText {
  switch (mismatch.type) {
    case 'unknown-custom-kind':
      return checkProblemText(
        `no CustomResourceDefinition defines ${mismatch.kind} in ${mismatch.apiVersion}`,
        'Add its CustomResourceDefinition to the manifests.',
      )
    case 'custom-schema-mismatch': {
      const { message, fix } = describePartialObjectMistake(mismatch.mistake)
      const reason = mismatch.mistake.type === 'wrong-type' ? `: the value ${message}` : ''
      return checkProblemText(`the schema of ${mismatch.kind} does not allow ${mismatch.field}${reason}`, fix)
    }
    case 'later-schema-mismatch':
      return checkProblemText(
        `the condition has a field or a value that the schema of ${mismatch.resource} does not allow`,
        'To see which one, add the CustomResourceDefinition to the manifests, and not in a step.',
      )
  }
}

function describeWithoutSuggestion(mismatch: UnmatchedName): CheckProblemText {
  switch (mismatch.type) {
    case 'unmatched-selector': {
      const candidates = mismatch.list === undefined ? 'a Pod' : `any of ${mismatch.list}`
      return checkProblemText(
        `the selector "${mismatch.selector}" never matched ${candidates}`,
        'Correct the selector. Lists leave out the components of the cluster itself. To expect that no such object exists, use exists().',
      )
    }
    case 'unknown-service':
      return checkProblemText(
        `there is no Service "${mismatch.host}" for a client in the namespace "${mismatch.namespace}"`,
        'Name a Service of the manifests.',
      )
    case 'service-without-endpoint':
      return checkProblemText(`${mismatch.service} never had a ready endpoint`, 'Check the selector of the Service.')
    case 'unknown-service-port':
      return checkProblemText(
        `${mismatch.service} has no port ${mismatch.port}`,
        `Use one of its ports: ${mismatch.ports.join(', ')}.`,
      )
    case 'resource-without-objects':
      return checkProblemText(
        `there was never an object of the resource "${mismatch.resource}"`,
        'Write the resource as plural.group, and add its CustomResourceDefinition to the manifests.',
      )
    case 'unknown-workload': {
      const workload = mismatch.workload === undefined ? 'a workload' : `a workload "${mismatch.workload}"`
      return checkProblemText(
        `there was never ${workload}`,
        'Name a Deployment, StatefulSet or DaemonSet as kind/name.',
      )
    }
    case 'empty-list':
      return checkProblemText(
        `the list ${mismatch.list} was always empty`,
        'Add the manifests or steps that create such objects. To expect none, compare the size() of the whole list with 0.',
      )
    case 'value-never-seen':
      return checkProblemText(
        `${mismatch.field} was never "${mismatch.value}" for any of ${mismatch.list}`,
        mismatch.usualValues
          ? `Its usual values are ${mismatch.usualValues.join(', ')}.`
          : 'Compare it with a value that occurs in the manifests.',
      )
    case 'ready-without-manifests':
      return checkProblemText(
        '"ready" covers the manifests of the Check, and it has none',
        'List them under "manifests", or write `pods.all(p, ready(p))` for objects that steps create.',
      )
    case 'unmatched-object':
      return checkProblemText(
        `there was never any ${mismatch.selection}`,
        'Correct its name, namespace or labels. To test only whether it exists, remove its other fields.',
      )
    case 'unknown-custom-kind':
    case 'custom-schema-mismatch':
    case 'later-schema-mismatch':
      return describeDefinitionMismatch(mismatch)
    default:
      return describeAccessName(mismatch)
  }
}

export function describeMismatch(mismatch: NameMismatch): CheckProblemText {
  const text = describeWithoutSuggestion(mismatch)
  const fix = suggestionFix(mismatch.suggestion)
  return fix ? checkProblemText(text.message, fix) : text
}
