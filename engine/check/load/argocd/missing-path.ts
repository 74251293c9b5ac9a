/** Reports a folder or a file that an Argo CD Application names and its repository lacks. */
import { pathNotFoundRule } from '../../findings/gitops/path-not-found.ts'
import { createFinding } from '../../findings/rule.ts'
import { join, segmentsOf } from '../../model/files/paths.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { refusedPath } from '../files/refused-paths.ts'
import { uninitializedSubmoduleFinding } from '../files/submodules.ts'
import { repositoryKey } from '../gitops/repository.ts'
import { fieldPlace, type LocatedField, locationOfField, textOrEmptyAt } from './field.ts'
import type { ArgoContext } from './repositories.ts'
import { nearestExistingPath } from './tree.ts'

/** A path as the Application writes it, which is `prefix` followed by `written`. */
export interface PathInRepository {
  /** The source of the Application whose repository should have the path. */
  readonly repository: LocatedField
  /** The folder on disk to which `written` is relative. */
  readonly folder: string
  /** The start of the path that stands for `folder`: `$values/`, `/` or nothing. */
  readonly prefix: string
  readonly written: string
}

interface MissingPath extends PathInRepository {
  readonly expected: 'file' | 'folder'
  /** The field that holds the path. */
  readonly field: LocatedField
}

/** The finding suggests a similar path, but none of the files in `alreadyListed`. */
export function missingPathInRepository(
  { scope, title }: ArgoContext,
  { repository, folder, prefix, written, expected, field }: MissingPath,
  alreadyListed: readonly string[] = [],
): Finding {
  const { files } = scope.context
  const path = prefix + written
  const refusal = files.refusal?.(join(folder, `./${written}`))
  if (refusal) return refusedPath(fieldPlace(field), path, refusal)
  const submoduleGap = uninitializedSubmoduleFinding(files, fieldPlace(field), join(folder, `./${written}`))
  if (submoduleGap) return submoduleGap
  const nearest = nearestExistingPath(files, folder, written, undefined, alreadyListed)
  const hasSuggestion = nearest !== undefined && nearest !== segmentsOf(written).join('/')
  return createFinding(pathNotFoundRule, locationOfField(field), {
    type: 'not-in-argo-source',
    application: title,
    expected,
    path,
    intendedPath: hasSuggestion ? prefix + nearest : undefined,
    repository: repositoryKey(textOrEmptyAt(repository, 'repoURL')),
    revision: textOrEmptyAt(repository, 'targetRevision'),
  })
}
