/**
 * Finds the downloaded copy of a remote source (a chart, a git repository, an OCI artifact or a URL), or returns a finding that says why
 * there is none.
 *
 * A downloaded chart or kustomization cannot make kubefold read any file outside its own download.
 */

import { createFinding } from '../../findings/rule.ts'
import { fetchFailedRule } from '../../findings/sources/fetch-failed.ts'
import { notFetchedRule } from '../../findings/sources/not-fetched.ts'
import { sourceNotFoundRule } from '../../findings/sources/source-not-found.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import type { RemoteSource } from '../../model/files/remote-source.ts'
import type { Finding, Place } from '../../model/findings/finding.ts'

/** The path of the copy, or a finding at `place`. `subject` is what needs the source, such as `HelmRelease shop/web`. */
export function locateRemote(files: FileTree, source: RemoteSource, place: Place, subject: string): string | Finding {
  const located = files.locate?.(source) ?? { state: 'not-fetched' }
  switch (located.state) {
    case 'present':
      return located.path
    case 'not-fetched':
      return createFinding(notFetchedRule, { place }, { type: 'not-fetched', subject, source })
    case 'not-found':
      return createFinding(
        sourceNotFoundRule,
        { place },
        { type: 'source-not-found', subject, source, error: located.message },
      )
    case 'unavailable':
      return createFinding(
        fetchFailedRule,
        { place },
        { type: 'source-unavailable', subject, source, error: located.message },
      )
  }
}
