/** Proposals for an image that cannot be pulled. */

import { DOCKER_CONFIG_SECRET_TYPE } from '../../../api/well-known-names.ts'
import { storeOf } from '../../../cluster/world.ts'
import { listObjects } from '../../../etcd/store.ts'
import { earlierValue, restoreField } from '../earlier-value.ts'
import { appending, type Problem, type Proposal, type Proposers, setFields, setToEach } from '../proposal.ts'

const similarOrEarlier = (problem: Problem, similar: string | undefined): readonly Proposal[] =>
  setToEach(problem, [similar, earlierValue(problem)])

/** The pull Secrets of the namespace that the Pod does not use yet. */
function addPullSecret(problem: Problem, used: readonly string[]): readonly Proposal[] {
  const { world, object, field = [] } = problem
  return listObjects(storeOf(world), 'secrets', object?.namespace)
    .filter(({ type, metadata }) => type === DOCKER_CONFIG_SECRET_TYPE && !used.includes(metadata.name))
    .map(({ metadata: { name } }) => setFields(problem, appending(problem, field, { name })))
}

export const IMAGE_PROPOSERS: Proposers = {
  'image-name-invalid': (problem) => similarOrEarlier(problem, problem.cause.similarImage),
  'image-not-found': (problem) => similarOrEarlier(problem, problem.cause.similarImage),
  'image-tag-not-found': (problem) => similarOrEarlier(problem, problem.cause.similarImage),
  'image-registry-unreachable': (problem) => {
    const { image, registry, similarRegistry } = problem.cause
    return similarOrEarlier(problem, similarRegistry && similarRegistry + image.slice(registry.length))
  },
  'image-for-other-platform': (problem) => restoreField(problem),
  'image-not-on-node': (problem) => setToEach(problem, ['IfNotPresent']),
  'image-needs-credentials': (problem) => addPullSecret(problem, problem.cause.pullSecrets),
  'image-credentials-rejected': (problem) => addPullSecret(problem, problem.cause.pullSecrets),
}
