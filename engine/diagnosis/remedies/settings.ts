/** Proposes a change of a program's setting, together with the restart after which the program reads it. */

import { allContainers, podTemplatePathOf } from '../../api/pod-template.ts'
import type { Container } from '../../api/types.generated.ts'
import { allPods } from '../../cluster/world.ts'
import { workloadReference } from '../model/pod-owner.ts'
import type { ObjectReference } from '../model/subject.ts'
import { editedWorkload } from '../refusals/sender.ts'
import { environmentReferences } from '../workloads/pods/references.ts'
import { earlierValue } from './earlier-value.ts'
import { fieldValue, type Problem, type Proposal, setToEach } from './proposal.ts'

/** The Pod in which the cause was seen, or else one with that container that takes a variable from the object. */
function readerOf({ world, chain, object, cause }: Problem): ObjectReference | undefined {
  const seen = chain.findLast((link) => link.object?.kind === 'Pod')?.object
  const reads = (container: Container): boolean =>
    'container' in cause &&
    container.name === cause.container &&
    environmentReferences(container).some(({ target: { kind, name } }) => kind === object?.kind && name === object.name)
  const pod = allPods(world).find(
    (one) => one.metadata.namespace === object?.namespace && allContainers(one).some(reads),
  )
  return seen ?? (pod && workloadReference(pod))
}

/** A program reads its settings when it starts, so a change outside its Pod template needs a restart. */
export function withRestart(problem: Problem, proposals: readonly Proposal[]): readonly Proposal[] {
  const { world, object } = problem
  const pod = object && podTemplatePathOf(object.kind) ? undefined : readerOf(problem)
  return pod ? proposals.map((steps) => [...steps, { type: 'restart', target: editedWorkload(world, pod) }]) : proposals
}

/** Proposes the earlier value of the variable, the arguments or the file in which the cause lies, and then each rewriting of it. */
export function rewriteSetting(
  problem: Problem,
  rewritings: readonly ((text: string) => string)[],
): readonly Proposal[] {
  const { field = [] } = problem
  const path = field.at(-2) === 'env' ? [...field, 'value'] : field
  const current = fieldValue(problem, path)
  const rewritten = rewritings.map((rewrite): unknown => {
    if (Array.isArray(current)) return current.map((item) => rewrite(String(item)))
    return typeof current === 'string' ? rewrite(current) : undefined
  })
  return withRestart(problem, setToEach(problem, [earlierValue(problem, path), ...rewritten], path))
}
