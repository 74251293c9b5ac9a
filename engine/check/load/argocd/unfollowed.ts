/**
 * Says which folders of the checked repository an Application or an ApplicationSet may deploy, although kubefold could
 * not follow it.
 *
 * An ApplicationSet with a `pullRequest` generator is such a case. The user can render it with its own tool, such as
 * `argocd appset generate`, and pipe the output into kubefold or save it in the repository. The latter also helps for a
 * `merge` generator that contains a generator which is not evaluated.
 */
import { notRenderedRule } from '../../findings/gitops/not-rendered.ts'
import { causeUnder } from '../../findings/rule.ts'
import type { Doubt } from '../../model/findings/doubt.ts'
import type { Finding, Place } from '../../model/findings/finding.ts'
import type { UnfollowedPath } from '../../model/findings/unfollowed-path.ts'
import { isKnownAsThisRepository } from '../gitops/repository.ts'
import { fieldPlace, isUnresolved, type LocatedField, locatedAt, textOrEmptyAt } from './field.ts'
import { type ArgoContext, sourcesOf } from './repositories.ts'

function pathsOf({ scope }: ArgoContext, source: LocatedField, doubt: Doubt): readonly UnfollowedPath[] {
  const url = textOrEmptyAt(source, 'repoURL')
  const path = textOrEmptyAt(source, 'path')
  if (path === '' || textOrEmptyAt(source, 'chart') !== '') return []
  const mayBeThisRepository = isUnresolved(url) || isKnownAsThisRepository(scope, url) !== false
  return mayBeThisRepository ? [{ path, doubt }] : []
}

/** @param findings Those of rendering the source. */
export function unfollowedSourcePaths(
  context: ArgoContext,
  source: LocatedField,
  findings: readonly Finding[],
): readonly UnfollowedPath[] {
  const usesPlugin = findings.some((one) => causeUnder(notRenderedRule, one)?.type === 'config-management-plugin')
  // An OCI artifact may be built from this repository. One with settings for Helm is a chart.
  const isArtifact = textOrEmptyAt(source, 'repoURL').startsWith('oci://') && !locatedAt(source, 'helm').value
  if (!usesPlugin && !isArtifact) return []
  const { title } = context
  return pathsOf(context, source, {
    about: 'content',
    reason: `${title} may deploy it through ${usesPlugin ? 'a plugin' : 'an OCI artifact'}`,
    place: fieldPlace(source, usesPlugin ? 'plugin' : 'repoURL'),
    question: { text: `What does ${title} deploy?`, command: 'argocd app manifests NAME | kubefold check -' },
  })
}

/** The doubt that follows from a generator whose parameters are not all known. */
export const generatorDoubt = ({ title }: ArgoContext, place: Place, reason: string): Doubt => ({
  about: 'content',
  reason,
  place,
  question: {
    text: `Which Applications does ${title} generate?`,
    command: 'argocd appset generate FILE -o yaml > generated.yaml && kubefold check .',
  },
})

/** @param findings Those of its generators. */
export function unfollowedTemplatePaths(
  context: ArgoContext,
  template: LocatedField,
  findings: readonly Finding[],
): readonly UnfollowedPath[] {
  const unevaluated = findings.find(({ gap }) => gap !== undefined)
  if (!unevaluated) return []
  const reason = `${context.title} may deploy it, and has a generator that was not evaluated`
  const doubt = generatorDoubt(context, unevaluated.place, reason)
  return sourcesOf(template).flatMap((source) => pathsOf(context, source, doubt))
}
