/** The containers about which a question can be asked, and the conditions and steps that refer to them. */

import type { FieldPath } from '../../../api/pod-template.ts'
import type { Container, ServicePort } from '../../../api/types.generated.ts'
import { podsByWorkload } from '../../../cluster/pod-workloads.ts'
import { memoize } from '../../../std/cache.ts'
import { type JsonObject, jsonKeysAt, jsonMapAt } from '../../../std/json-value.ts'
import { requestPortsOf } from '../../fixes/remedies/related-objects.ts'
import type { Target } from '../../fixes/remedies/remedy.ts'
import { hasRollouts } from '../../model/objects/workload.ts'
import type { ModelContainer } from '../../model/risks/application-model.ts'
import type { RiskCondition } from '../../model/risks/risk-report.ts'
import { flowText } from '../../schema/json-schema.ts'
import { runningWorkloadsOf } from '../experiment/dependents.ts'
import type { Experiment, Subject } from '../experiment/experiment.ts'
import { kubectlTarget, ownPodTest, podSelectorOf, type SubjectWorkload, workloadsOf } from '../experiment/targets.ts'

export interface SubjectContainer extends Omit<ModelContainer, 'name'> {
  readonly workload: SubjectWorkload
  /** The short name of the workload. */
  readonly name: string
  readonly spec: Container
  /** Where `spec` is in the manifest. */
  readonly path: FieldPath
  /** All Pods of the workload are ready before the experiment. */
  readonly isReady: boolean
  /** A container with another name has the same image, so an answer about this one must name it. */
  readonly sharesImage: boolean
  /** The key of `paths` for all other paths. It is `*` if a rule for the image has that key, because `/*` would outrank it. */
  readonly catchAllKey: string
  readonly target: Target
}

/** The containers of the Deployments, StatefulSets and DaemonSets that have Pods. */
export const subjectContainersOf = memoize((subject: Subject): readonly SubjectContainer[] => {
  const { index, remedySettings: settings, world } = subject
  const pods = podsByWorkload(world)
  const ready = new Set(runningWorkloadsOf(subject).map(({ model }) => model.workload))
  const workloads = workloadsOf(subject).filter((one) => hasRollouts(one) && pods.has(one.model.workload))
  const all = subject.model.workloads.flatMap(({ containers }) => containers)
  return workloads.flatMap((workload) =>
    workload.spec.containers.flatMap((spec, position) => {
      const { name, containers, workload: title } = workload.model
      const modelled = containers.find((one) => one.name === spec.name)
      if (!modelled) return []
      const path = [...workload.specPath, 'containers', position]
      const target = { workload, index, settings }
      const sameImage = all.filter(({ rule }) => rule.match === modelled.rule.match)
      const sharesImage = sameImage.some((one) => one.name !== spec.name)
      const catchAllKey = sameImage.some(({ rule }) => jsonKeysAt(rule, 'paths').includes('*')) ? '*' : '/*'
      return { ...modelled, workload, name, spec, path, isReady: ready.has(title), sharesImage, catchAllKey, target }
    }),
  )
})

/** The first container to which a Service sends requests, or else the first of all. */
export function mainContainerAmong(
  containers: readonly Container[],
  servicePorts: readonly ServicePort[],
): Container | undefined {
  const targeted = servicePorts.map(({ port, targetPort }) => targetPort || port)
  const isTargeted = ({ ports = [] }: Container): boolean =>
    ports.some(({ name = '', containerPort }) => targeted.includes(name) || targeted.includes(containerPort))
  return containers.find(isTargeted) ?? containers[0]
}

/** The program of each ready workload. Its other containers are taken to be sidecars. */
export const mainContainersOf = memoize((subject: Subject): readonly SubjectContainer[] =>
  subjectContainersOf(subject).filter(
    ({ isReady, spec, workload, target }) =>
      isReady && spec === mainContainerAmong(workload.spec.containers, requestPortsOf(target)),
  ),
)

export const isKnown = ({ knownFields }: SubjectContainer, field: string): boolean =>
  knownFields.some((known) => known === field || known.startsWith(`${field}.`))

/** The fields of an image rule for each answer. */
interface Answers {
  readonly yes: JsonObject
  readonly no: JsonObject
}

/**
 * The answer about one path repeats the model's other paths. A Check reads only the user's rule, which must list every path that is
 * requested, and no calls are inferred for a container whose rule describes its requests.
 */
export const pathAnswer = ({ rule }: SubjectContainer, path: string, fields: JsonObject): JsonObject => ({
  paths: { '/*': {}, ...jsonMapAt(rule, 'paths'), [path]: fields },
})

export function questionAbout(
  { rule: { match }, spec, workload, knownFields, sharesImage }: SubjectContainer,
  words: { readonly clause: string; readonly text: string; readonly evidence?: string | undefined },
  { yes, no }: Answers,
): RiskCondition {
  const { clause, text, evidence } = words
  const scope = { match, ...((workload.spec.containers.length > 1 || sharesImage) && { container: spec.name }) }
  // Only the first rule that matches an image applies.
  const hint = knownFields.length > 0 ? ' # merge it with your rule for this image' : ''
  const linesOf = (fields: JsonObject): string => `images:${hint}\n- ${flowText({ ...scope, ...fields })}\n`
  return { clause, question: { text, yes: linesOf(yes), no: linesOf(no) }, ...(evidence && { evidence }) }
}

/** A step that changes the container's image rule. It costs less than a `setup`, which needs a deployment of its own. */
export const imageStep = ({ rule }: SubjectContainer, fields: JsonObject, after = '0s'): JsonObject => ({
  after,
  image: rule.match!,
  ...fields,
})

/** A rule that has `paths` must list every path that is requested, and the step also changes the other rules for the same image. */
export const pathStep = (container: SubjectContainer, path: string, fields: JsonObject, after?: string): JsonObject =>
  imageStep(
    container,
    {
      paths: {
        ...((!container.rule.paths || container.sharesImage) && { [container.catchAllKey]: {} }),
        [path]: fields,
      },
    },
    after,
  )

export const rolloutOf = ({ workload, name }: SubjectContainer): Pick<Experiment, 'trigger' | 'targets' | 'steps'> => ({
  trigger: `${name} is rolled out`,
  targets: [workload.model.workload],
  steps: [{ after: '1s', run: `kubectl rollout restart ${kubectlTarget(workload)}` }],
})

/** A CEL condition: `test` is true of some Pod `p` of the workload. The API server has accepted its labels, so they need no escaping. */
export const somePod = ({ workload }: SubjectContainer, test: string): string =>
  `pods.labelled('${podSelectorOf(workload)}').exists(p, ${ownPodTest(workload)} && ${test})`

/** The same for the status `c` of the container in some Pod. */
export const someStatus = (container: SubjectContainer, test: string): string =>
  somePod(container, `p.status.?containerStatuses.orValue([]).exists(c, c.name == '${container.spec.name}' && ${test})`)
