/** Proposals for Pods that admission refuses. None loosens a quota, a Pod Security level or a webhook. */

import { containersOf, type FieldPath } from '../../../api/pod-template.ts'
import type { PodSpec } from '../../../api/types.generated.ts'
import { storeOf } from '../../../cluster/world.ts'
import { jsonAtPath } from '../../../std/json-value.ts'
import { intendedNameOf } from '../../model/near-object.ts'
import { storedObject } from '../../refusals/sender.ts'
import { earlierValue } from '../earlier-value.ts'
import { fieldValue, type Problem, type Proposal, type Proposers, setFields, setToEach } from '../proposal.ts'
import { UNPRIVILEGED_UID } from './containers.ts'

type Field = readonly [FieldPath, unknown]

/** Takes away the privileges that the level forbids. The trial shows whether the program needs them. */
function meetLevel(problem: Problem, level: string, user: number | undefined): Proposal {
  const specPath = problem.field
  const spec = specPath && (fieldValue(problem) as PodSpec | undefined)
  if (!specPath || !spec) return []
  const contexts = containersOf({ spec, specPath }).map(({ path }) => [...path, 'securityContext'])
  const forbidden = [
    ...['hostNetwork', 'hostPID', 'hostIPC'].map((name) => [...specPath, name]),
    ...contexts.flatMap((context) => [
      [...context, 'privileged'],
      [...context, 'capabilities', 'add'],
    ]),
  ]
  const removed = forbidden.filter((path) => fieldValue(problem, path)).map((path): Field => [path, undefined])
  const required = contexts.flatMap((context): readonly Field[] => [
    [[...context, 'allowPrivilegeEscalation'], false],
    [[...context, 'capabilities', 'drop'], ['ALL']],
    [[...context, 'runAsNonRoot'], true],
    [[...context, 'seccompProfile', 'type'], 'RuntimeDefault'],
    [[...context, 'runAsUser'], user],
  ])
  const isInherited = (path: FieldPath): boolean =>
    fieldValue(problem, [...specPath, ...path.slice(path.lastIndexOf('securityContext'))]) !== undefined
  const missing = required.filter(
    ([path, value]) => value !== undefined && fieldValue(problem, path) === undefined && !isInherited(path),
  )
  return setFields(problem, ...removed, ...(level === 'restricted' ? missing : []))
}

/** A rolling update that has no room for an extra Pod can replace one Pod after the other, if there are several. */
function rollWithoutSurge({ world, chain }: Problem): readonly Proposal[] {
  const target = chain.findLast(({ cause }) => cause.type === 'workload-rollout-incomplete')?.object
  const deployment = target?.kind === 'Deployment' ? storedObject(storeOf(world), target) : undefined
  if (!target || Number(jsonAtPath(deployment, 'spec', 'replicas') ?? 0) < 2) return []
  const value = { maxSurge: 0, maxUnavailable: 1 }
  return [[{ type: 'set', target, path: ['spec', 'strategy', 'rollingUpdate'], value }]]
}

export const ADMISSION_PROPOSERS: Proposers = {
  'pod-security-violation': (problem) =>
    [undefined, UNPRIVILEGED_UID].map((user) => meetLevel(problem, problem.cause.level, user)),
  'quota-exceeded': rollWithoutSurge,
  'admission-reference-missing': (problem) =>
    setToEach(problem, [intendedNameOf(problem.cause.near), earlierValue(problem)]),
}
