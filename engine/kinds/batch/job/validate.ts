/**
 * Validation of Jobs: restart policy, generated selector, completion mode and immutable fields.
 *
 * Upstream: pkg/apis/batch/validation/validation.go (ValidateJob)
 */
import { equalJson } from '../../../api/equal.ts'
import type { Problem } from '../../../api/problem.ts'
import { matchesSelector } from '../../../api/selector.ts'
import type { Job, JobSpec, PodSpec } from '../../../api/types.generated.ts'
import { all, at, type Check, FINE, itemsOf, notNegative } from '../../../api/validate/check.ts'
import { dnsLabel } from '../../../api/validate/formats.ts'
import { unchanged } from '../../../api/validate/immutable.ts'
import { asWritten, internalForm } from '../../../api/validate/internal-form.ts'
import { invalid, notSupported, required, tooLong } from '../../../api/validate/problems.ts'
import { labelSelector, unselected } from '../../../api/validate/selectors.ts'
import { sortedTree } from '../../../std/tree.ts'
import { internalPodSpec, internalTemplate } from '../../core/pod/internal-spec.ts'
import { podTemplate } from '../../core/pod/validate.ts'
import { domainPrefixed } from '../../networking/ingressclass/validate.ts'
import { podFailurePolicy, successPolicy } from './validate-policies.ts'
import { validateJobStatus } from './validate-status.ts'

const MOST_LETTERS = 63
const MOST_AT_ONCE = 100_000
const MOST_OF_MANY = 10_000

const managedBy: Check<string> = (name, path) => [
  ...domainPrefixed(name, path),
  ...(name.length > MOST_LETTERS ? [tooLong(path, MOST_LETTERS)] : FINE),
]

const isIndexed = ({ completionMode }: JobSpec): boolean => completionMode === 'Indexed'

const failedIndexes: Check<JobSpec> = ({ maxFailedIndexes, backoffLimitPerIndex }, path) =>
  maxFailedIndexes !== undefined && backoffLimitPerIndex === undefined
    ? [required(`${path}.backoffLimitPerIndex`, 'when maxFailedIndexes is specified')]
    : FINE

const upTo = (most: number): string => `must be less than or equal to ${most}`

/** With `backoffLimitPerIndex` and very high completions, `parallelism` and `maxFailedIndexes` have lower limits. */
const counted: Check<JobSpec> = ({ completions = 0, parallelism = 0, maxFailedIndexes: failed, ...spec }, path) => {
  if (completions <= MOST_AT_ONCE || spec.backoffLimitPerIndex === undefined) return FINE
  const when = `when completions are above ${MOST_AT_ONCE} and used with backoff limit per index`
  const tooHigh = (name: string, value: number) =>
    value > MOST_OF_MANY ? [invalid(`${path}.${name}`, value, `${upTo(MOST_OF_MANY)} ${when}`)] : FINE
  return [
    ...(failed === undefined
      ? [required(`${path}.maxFailedIndexes`, `must be specified when completions is above ${MOST_AT_ONCE}`)]
      : FINE),
    ...tooHigh('parallelism', parallelism),
    ...tooHigh('maxFailedIndexes', failed ?? 0),
  ]
}

const indexed: Check<JobSpec> = (spec, path) => {
  const { completions, parallelism = 0, maxFailedIndexes: failed } = spec
  return [
    ...(completions === undefined ? [required(`${path}.completions`, 'when completion mode is Indexed')] : FINE),
    ...(parallelism > MOST_AT_ONCE
      ? [invalid(`${path}.parallelism`, parallelism, `${upTo(MOST_AT_ONCE)} when completion mode is Indexed`)]
      : FINE),
    ...(completions !== undefined && failed !== undefined && failed > completions
      ? [invalid(`${path}.maxFailedIndexes`, failed, 'must be less than or equal to completions')]
      : FINE),
    ...(failed !== undefined && failed > MOST_AT_ONCE
      ? [invalid(`${path}.maxFailedIndexes`, failed, upTo(MOST_AT_ONCE))]
      : FINE),
    ...counted(spec, path),
  ]
}

const notIndexed: Check<JobSpec> = (spec, path) =>
  (['backoffLimitPerIndex', 'maxFailedIndexes'] as const).flatMap((name) =>
    spec[name] === undefined ? FINE : [invalid(`${path}.${name}`, spec[name], 'requires indexed completion mode')],
  )

const mode: Check<JobSpec> = (spec, path) => {
  const { completionMode: said } = spec
  if (said === undefined || said === 'NonIndexed') return notIndexed(spec, path)
  return isIndexed(spec)
    ? indexed(spec, path)
    : [notSupported(`${path}.completionMode`, said, ['NonIndexed', 'Indexed'])]
}

const success: Check<JobSpec> = (spec, path) => {
  const { successPolicy: said } = spec
  if (!said) return FINE
  const field = `${path}.successPolicy`
  if (isIndexed(spec)) return successPolicy(spec.completions ?? 0)(said, field)
  return [invalid(field, internalForm('SuccessPolicy', said, 'batch.v1'), 'requires indexed completion mode')]
}

const replacement: Check<JobSpec> = ({ podReplacementPolicy: said, podFailurePolicy: policy }, path) => {
  if (said === undefined) return FINE
  const supported = policy ? ['Failed'] : ['Failed', 'TerminatingOrFailed']
  return supported.includes(said) ? FINE : [notSupported(`${path}.podReplacementPolicy`, said, supported)]
}

const ENDING = ['OnFailure', 'Never']

/** Pods with `restartPolicy: Always` would never complete. */
const restart: Check<JobSpec> = ({ template, podFailurePolicy: policy }, path) => {
  const field = `${path}.template.spec.restartPolicy`
  const said = template?.spec?.restartPolicy ?? ''
  if (said === '' || said === 'Always') return [required(field, 'valid values: "OnFailure", "Never"')]
  if (!ENDING.includes(said)) return [notSupported(field, said, ENDING)]
  return policy && said !== 'Never'
    ? [invalid(field, said, 'only "Never" is supported when podFailurePolicy is specified')]
    : FINE
}

export const jobSpec = all<JobSpec>(
  at('parallelism', notNegative),
  at('completions', notNegative),
  at('activeDeadlineSeconds', notNegative),
  at('backoffLimit', notNegative),
  at('ttlSecondsAfterFinished', notNegative),
  at('backoffLimitPerIndex', notNegative),
  at('maxFailedIndexes', notNegative),
  failedIndexes,
  at('managedBy', managedBy),
  mode,
  (spec, path) =>
    spec.podFailurePolicy ? podFailurePolicy(spec)(spec.podFailurePolicy, `${path}.podFailurePolicy`) : FINE,
  success,
  replacement,
  (spec, path) => podTemplate(spec.template ?? {}, `${path}.template`),
  restart,
)

const selected: Check<JobSpec> = ({ selector, template }, path) => {
  const labels = template?.metadata?.labels
  const problems = selector ? labelSelector(selector, `${path}.selector`) : [required(`${path}.selector`)]
  if (selector && (problems.length > 0 || matchesSelector(selector, labels))) return problems
  return [...problems, unselected(`${path}.template`, labels)]
}

const UID = 'controller-uid'
const NAME = 'job-name'
const PREFIX = 'batch.kubernetes.io/'

/** An older Job may lack the prefixed labels. */
function hasNewLabels({ spec }: Job): boolean {
  const labels = spec?.template.metadata?.labels ?? {}
  return PREFIX + UID in labels && PREFIX + NAME in labels
}

/** Without `manualSelector`, the selector and labels must be the generated ones. */
function ownSelector({ metadata, spec }: Job, old?: Job): readonly Problem[] {
  if (!spec?.selector || spec.manualSelector) return FINE
  const own = { [UID]: metadata.uid ?? '', [NAME]: metadata.name ?? '' }
  const wanted = !old || hasNewLabels(old) ? { ...own, [PREFIX + UID]: own[UID]!, [PREFIX + NAME]: own[NAME]! } : own
  const labels = spec.template?.metadata?.labels ?? {}
  const wrong = Object.entries(wanted).flatMap(([key, value]) => {
    const field = `spec.template.metadata.labels[${key}]`
    if (labels[key] === value) return FINE
    return [
      key in labels ? invalid(field, sortedTree(labels), `must be '${value}'`) : required(field, `must be '${value}'`),
    ]
  })
  const isSelector = labelSelector(spec.selector, '').length === 0
  if (!isSelector || matchesSelector(spec.selector, wanted)) return wrong
  const shown = asWritten('meta.v1.LabelSelector', spec.selector)
  return [...wrong, invalid('spec.selector', shown, '`selector` not auto-generated')]
}

/** The Pod with the highest index has the longest host name. */
function hostNames({ metadata: { name = '' }, spec }: Job): readonly Problem[] {
  if (!spec || !isIndexed(spec) || !spec.completions || spec.completions < 0) return FINE
  const longest = `${name}-${spec.completions - 1}`
  if (dnsLabel(longest).length === 0) return FINE
  return [invalid('metadata.name', name, `will not able to create pod with invalid DNS label: ${longest}`)]
}

const NO_SPEC = {} as JobSpec
const NO_POD = {} as PodSpec

const whole = all<JobSpec>(jobSpec, selected)

export const validateJob = (job: Job): readonly Problem[] => [
  ...ownSelector(job),
  ...whole(job.spec ?? NO_SPEC, 'spec'),
  ...hostNames(job),
]

/** An Indexed Job's `completions` can change if it stays equal to `parallelism`. */
function completions(spec: JobSpec, old: JobSpec): readonly Problem[] {
  const field = 'spec.completions'
  if (!isIndexed(spec)) return unchanged(field, spec.completions, old.completions)
  if (spec.completions === undefined || spec.completions === old.completions) return FINE
  return spec.completions === spec.parallelism
    ? FINE
    : [invalid(field, spec.completions, 'can only be modified in tandem with spec.parallelism')]
}

const isSuspended = ({ status }: Job): boolean =>
  itemsOf(status?.conditions).some((condition) => condition.type === 'Suspended' && condition.status === 'True')

/** Scheduling directives and resources are mutable while a Job is suspended and has no active Pods. */
const mayMove = ({ spec, status = {} }: Job): boolean =>
  spec?.suspend === true &&
  (status.startTime === undefined || isSuspended({ status } as Job)) &&
  (status.active ?? 0) === 0

/** The template without its scheduling directives and resources. */
function withoutPlacement({ template = {} }: JobSpec): object {
  const { nodeSelector, tolerations, affinity, schedulingGates, containers, initContainers, ...spec } =
    template.spec ?? {}
  const { nodeAffinity, ...others } = affinity ?? {}
  const kept = [containers, initContainers].map((list) => list?.map(({ resources, ...container }) => container))
  return { spec: { ...spec, affinity: others, kept } }
}

function template(job: Job, old: Job): readonly Problem[] {
  const [now, before] = [job.spec ?? NO_SPEC, old.spec ?? NO_SPEC]
  const isFree = mayMove(old)
  const isSame = isFree
    ? equalJson(withoutPlacement(now), withoutPlacement(before))
    : equalJson(now.template, before.template)
  if (isSame) return FINE
  if (isFree)
    return [invalid('spec.template.spec', internalPodSpec(now.template?.spec ?? NO_POD), 'field is immutable')]
  return [invalid('spec.template', internalTemplate(now.template ?? {}), 'field is immutable')]
}

const POLICIES = { podFailurePolicy: 'PodFailurePolicy', successPolicy: 'SuccessPolicy' } as const

const fixed = (name: keyof JobSpec, now: JobSpec, before: JobSpec): readonly Problem[] => {
  const type = POLICIES[name as keyof typeof POLICIES]
  const value = now[name]
  if (equalJson(value, before[name])) return FINE
  const shown = type && value ? internalForm(type, value as object, 'batch.v1') : value
  return [invalid(`spec.${name}`, shown, 'field is immutable')]
}

export function validateJobUpdate(job: Job, old: Job, door: string): readonly Problem[] {
  if (door === 'status') return validateJobStatus(job, old)
  const [now, before] = [job.spec ?? NO_SPEC, old.spec ?? NO_SPEC]
  const again = whole(now, 'spec')
  return [
    ...ownSelector(job, old),
    ...again,
    ...hostNames(job),
    ...again,
    ...completions(now, before),
    ...fixed('selector', now, before),
    ...template(job, old),
    ...fixed('completionMode', now, before),
    ...fixed('podFailurePolicy', now, before),
    ...fixed('backoffLimitPerIndex', now, before),
    ...fixed('managedBy', now, before),
    ...fixed('successPolicy', now, before),
  ]
}
