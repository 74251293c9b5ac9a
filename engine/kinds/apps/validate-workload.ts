/**
 * Validation shared by workloads: the selector must match the Pod template, and the template must have `restartPolicy:
 * Always`.
 *
 * Upstream: pkg/apis/apps/validation/validation.go (ValidatePodTemplateSpecForReplicaSet)
 */
import type { Problem } from '../../api/problem.ts'
import { matchesSelector } from '../../api/selector.ts'
import type { LabelSelector, PodTemplateSpec } from '../../api/types.generated.ts'
import { type Check, FINE } from '../../api/validate/check.ts'
import { asWritten } from '../../api/validate/internal-form.ts'
import { forbidden, invalid, notSupported, required } from '../../api/validate/problems.ts'
import { labelSelector, unselected } from '../../api/validate/selectors.ts'
import { podTemplate } from '../core/pod/validate.ts'

interface Workload {
  readonly selector?: LabelSelector
  readonly template?: PodTemplateSpec
}

const isEmptySelector = ({ matchLabels = {}, matchExpressions = [] }: LabelSelector): boolean =>
  Object.keys(matchLabels).length === 0 && matchExpressions.length === 0

const printed = (selector: LabelSelector): object => asWritten('meta.v1.LabelSelector', selector)

export const emptySelector =
  (kind: string): Check<Workload> =>
  ({ selector }, path) =>
    selector && isEmptySelector(selector)
      ? [invalid(`${path}.selector`, printed(selector), `empty selector is invalid for ${kind}`)]
      : FINE

export const workloadSelector = (kind: string): Check<Workload> => {
  const empty = emptySelector(kind)
  return (workload, path) => {
    const field = `${path}.selector`
    if (!workload.selector) return [required(field)]
    return [...labelSelector(workload.selector, field), ...empty(workload, path)]
  }
}

const TEMPLATE: PodTemplateSpec = {}

const isSelector = (selector: LabelSelector): boolean => labelSelector(selector, '').length === 0

function lost({ selector, template = TEMPLATE }: Workload, path: string): readonly Problem[] {
  const labels = template.metadata?.labels
  if (selector && (isEmptySelector(selector) || matchesSelector(selector, labels))) return FINE
  return [unselected(`${path}.template`, labels)]
}

/** Validates a template for long-running Pods. `owner` is the kind that error messages name. */
export const alwaysRunning =
  (owner: string): Check<PodTemplateSpec> =>
  (template, path) => {
    const { restartPolicy = '', activeDeadlineSeconds } = template.spec ?? {}
    return [
      ...podTemplate(template, path),
      ...(restartPolicy === 'Always' ? FINE : [notSupported(`${path}.spec.restartPolicy`, restartPolicy, ['Always'])]),
      ...(activeDeadlineSeconds === undefined
        ? FINE
        : [forbidden(`${path}.spec.activeDeadlineSeconds`, `activeDeadlineSeconds in ${owner} is not Supported`)]),
    ]
  }

const NOTHING: Check<Workload> = () => FINE

/** Validates that the selector matches the template, then runs `between`, then validates the template. */
export const templateOf = (owner: string, between: Check<Workload> = NOTHING): Check<Workload> => {
  const running = alwaysRunning(owner)
  return (workload, path) => [
    ...(workload.selector && !isSelector(workload.selector) ? FINE : lost(workload, path)),
    ...between(workload, path),
    ...running(workload.template ?? TEMPLATE, `${path}.template`),
  ]
}

/** Like `templateOf`, but reports only `detail` if the selector is invalid. */
export const workloadTemplate = (owner: string, said = 'invalid label selector'): Check<Workload> => {
  const template = templateOf(owner)
  return (workload, path) => {
    const { selector } = workload
    if (selector && !isSelector(selector)) return [invalid(`${path}.selector`, printed(selector), said)]
    return template(workload, path)
  }
}
