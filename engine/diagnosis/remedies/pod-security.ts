/** Proposes the edits with which a Pod spec passes the Pod Security checks that it has failed, and leaves every other setting alone. */

import { containersOf, type FieldPath } from '../../api/pod-template.ts'
import type { PodSpec } from '../../api/types.generated.ts'
import { distinctBy } from '../../std/lists.ts'
import { getOwn } from '../../std/own.ts'
import { containersWithoutUser } from '../lookup/container-users.ts'
import { fieldValue, type Problem, type Proposal, setFields } from './proposal.ts'

/** A path and its new value. The value `undefined` removes the field. */
type Field = readonly [FieldPath, unknown]

/** A Pod spec that has failed one check. */
interface FailedCheck {
  readonly problem: Problem
  readonly level: string
  /** What the admission controller says about this check. */
  readonly detail: string
  readonly specPath: FieldPath
  /** The path of each container's `securityContext`. */
  readonly contexts: readonly FieldPath[]
  /** The user for a container that must not run as root. Undefined leaves that choice to the image. */
  readonly user: number | undefined
}

/** Replaces a forbidden value in the `securityContext` of the Pod and of each container. */
const replacing = (check: FailedCheck, field: FieldPath, forbidden: unknown, value: unknown): readonly Field[] =>
  [[...check.specPath, 'securityContext'], ...check.contexts]
    .map((context): Field => [[...context, ...field], value])
    .filter(([path]) => fieldValue(check.problem, path) === forbidden)

/** Sets a field in each container that neither has it nor inherits it from the Pod. */
function supplying({ problem, specPath, contexts }: FailedCheck, field: FieldPath, value: unknown): readonly Field[] {
  if (value === undefined || fieldValue(problem, [...specPath, 'securityContext', ...field]) !== undefined) return []
  return contexts
    .map((context): Field => [[...context, ...field], value])
    .filter(([path]) => fieldValue(problem, path) === undefined)
}

/** Removes from `capabilities.add` those that the level forbids, which the admission controller's message quotes. */
const withoutForbiddenCapabilities = ({ problem, contexts, detail }: FailedCheck): readonly Field[] =>
  contexts.flatMap((context): readonly Field[] => {
    const path = [...context, 'capabilities', 'add']
    const added = (fieldValue(problem, path) ?? []) as readonly string[]
    const forbidden = /must not include (.*) in securityContext/.exec(detail)?.[1] ?? ''
    const allowed = added.filter((name) => !forbidden.includes(`"${name}"`))
    return allowed.length < added.length ? [[path, allowed.length > 0 ? allowed : undefined]] : []
  })

const droppingAllCapabilities = ({ problem, contexts }: FailedCheck): readonly Field[] =>
  contexts
    .map((context): Field => [[...context, 'capabilities', 'drop'], ['ALL']])
    .filter(([path]) => !((fieldValue(problem, path) ?? []) as readonly string[]).includes('ALL'))

/**
 * The edits for each check, by the name that the admission controller gives it. Only the user knows what can replace a volume or a host
 * port, so those checks have no entry.
 */
const CORRECTIONS: Readonly<Record<string, (check: FailedCheck) => readonly Field[]>> = {
  'host namespaces': ({ problem, specPath }) =>
    ['hostNetwork', 'hostPID', 'hostIPC']
      .map((name): Field => [[...specPath, name], undefined])
      .filter(([path]) => fieldValue(problem, path)),
  privileged: (check) => replacing(check, ['privileged'], true, undefined),
  'non-default capabilities': withoutForbiddenCapabilities,
  'unrestricted capabilities': (check) => [...withoutForbiddenCapabilities(check), ...droppingAllCapabilities(check)],
  'allowPrivilegeEscalation != false': (check) => [
    ...replacing(check, ['allowPrivilegeEscalation'], true, false),
    ...supplying(check, ['allowPrivilegeEscalation'], false),
  ],
  'runAsNonRoot != true': (check) => [
    ...replacing(check, ['runAsNonRoot'], false, true),
    ...supplying(check, ['runAsNonRoot'], true),
    ...supplying(check, ['runAsUser'], check.user),
  ],
  'runAsUser=0': (check) => replacing(check, ['runAsUser'], 0, check.user),
  seccompProfile: (check) => [
    ...replacing(check, ['seccompProfile', 'type'], 'Unconfined', 'RuntimeDefault'),
    ...(check.level === 'restricted' ? supplying(check, ['seccompProfile', 'type'], 'RuntimeDefault') : []),
  ],
}

interface Violation {
  readonly level: string
  readonly checks: readonly string[]
  /** What the admission controller says about each of `checks`, in the same order. */
  readonly remedies: readonly string[]
}

/**
 * One proposal with the edits for all failed checks. The program may need the privileges that it takes away, which shows only when the
 * proposal is tried.
 */
export function passPodSecurityChecks(problem: Problem, violation: Violation, user: number | undefined): Proposal {
  const specPath = problem.field
  const spec = specPath && (fieldValue(problem) as PodSpec | undefined)
  if (!specPath || !spec) return []
  const contexts = containersOf({ spec, specPath }).map(({ path }) => [...path, 'securityContext'])
  const { level, checks, remedies } = violation
  const fields = checks.flatMap(
    (name, index) =>
      getOwn(CORRECTIONS, name)?.({ problem, level, detail: remedies[index] ?? '', specPath, contexts, user }) ?? [],
  )
  if (fields.length === 0 || user === undefined) return setFields(problem, ...fields)
  // A container that already has `runAsNonRoot` passes that check, but needs a user as much as one that gets it now.
  const users = containersWithoutUser(spec, specPath).map(
    (path): Field => [[...path, 'securityContext', 'runAsUser'], user],
  )
  return setFields(problem, ...distinctBy([...fields, ...users], ([path]) => path.join('.')))
}
