/** Says which folder of the checked repository a Flux object may deploy, although kubefold could not follow it there. */
import { missingSourceRule } from '../../findings/gitops/missing-source.ts'
import { notFollowedRule } from '../../findings/gitops/not-followed.ts'
import { notGeneratedRule } from '../../findings/gitops/not-generated.ts'
import { causeUnder } from '../../findings/rule.ts'
import { isRemotePath } from '../../model/files/remote-source.ts'
import type { Doubt } from '../../model/findings/doubt.ts'
import type { UnfollowedPath } from '../../model/findings/unfollowed-path.ts'
import { titleOf } from '../../model/objects/identity.ts'
import type { GitOpsObject } from '../gitops/tool.ts'
import type { FluxDiagnostics } from './data-objects.ts'
import { optionalTextAt, referenceAt } from './objects.ts'

const parentDoubt = (fluxObject: GitOpsObject, command: string): Doubt => ({
  about: 'content',
  reason: `${titleOf(fluxObject)} may deploy it with patches or variables, and could not be followed`,
  place: fluxObject.place,
  question: { text: `What does ${titleOf(fluxObject)} deploy?`, command },
})

/** @param folder Where its `spec.path` was found. */
export function unfollowedPathsOf(
  kustomization: GitOpsObject,
  folder: string | undefined,
  { findings }: FluxDiagnostics,
): readonly UnfollowedPath[] {
  if (folder !== undefined && !isRemotePath(folder)) return []
  // The URL of a GitRepository shows whether it is this repository. Any other artifact may be built from it.
  const { kind } = referenceAt(kustomization, ['spec', 'sourceRef'])
  const isUnresolved = findings.some(({ rule }) => rule === notFollowedRule.name || rule === missingSourceRule.name)
  if (kind === 'GitRepository' && !isUnresolved) return []
  // A generator may have copied the files to other paths.
  const path = kind === 'ExternalArtifact' ? '.' : (optionalTextAt(kustomization, 'spec', 'path') ?? '.')
  const command = 'flux build kustomization NAME --path FOLDER --kustomization-file FILE --dry-run | kubefold check -'
  return [{ path, doubt: parentDoubt(kustomization, command) }]
}

/** With inputs that are not known, a ResourceSet may create a Kustomization for any folder. */
export function unfollowedInputPaths(
  resourceSet: GitOpsObject,
  { findings }: FluxDiagnostics,
): readonly UnfollowedPath[] {
  const types = findings.map((finding) => causeUnder(notGeneratedRule, finding)?.type)
  if (!types.includes('dynamic-provider') && !types.includes('no-provider')) return []
  return [
    {
      path: '.',
      doubt: parentDoubt(
        resourceSet,
        'flux-operator build resourceset -f FILE --inputs-from INPUTS | kubefold check . -',
      ),
    },
  ]
}
