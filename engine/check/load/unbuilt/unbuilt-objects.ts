/**
 * Marks the applications that need an object of a source that failed to build, so that the failure is reported once, and not again as
 * missing objects. A failure counts only for an application that lacks something which its files show. Otherwise one broken chart would
 * excuse every mistake in a repository.
 */

import { lazy, lazyTable, memoize } from '../../../std/cache.ts'
import { isWithin } from '../../../std/paths.ts'
import { similarName } from '../../../std/similar-name.ts'
import { missingDependencyRule } from '../../findings/gitops/missing-dependency.ts'
import { invalidYamlRule } from '../../findings/manifests/invalid-yaml.ts'
import { causeUnder } from '../../findings/rule.ts'
import type { Application } from '../../model/applications/application.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import { relative } from '../../model/files/paths.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { titleOf } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import { isCreatedNamespace } from '../argocd/sync-steps.ts'
import { providedBy, requiredObjectsOf } from '../files/links.ts'
import { kustomizationFile } from '../files/source-folders.ts'
import { fileText } from '../files/text.ts'
import { mayAffectGitOps } from '../outline/deferrable.ts'
import { nameInKey, type SourceText, sourceTextOf, textMayDefine } from './source-text.ts'

interface FailedSource {
  readonly application: Application
  readonly text: SourceText
}

/** The errors that left the application without objects, or without those of one file. */
const buildErrorsOf = ({ findings, manifests }: Application): readonly Finding[] =>
  findings.filter(
    ({ severity, rule }) =>
      severity === 'error' && (rule === invalidYamlRule.name || manifests.every(isCreatedNamespace)),
  )

/** A file of a cluster's folder that cannot be parsed shows no GitOps object, and so has no environment. */
function sharesCluster(failed: Application, { environment, entryPoint }: Application): boolean {
  if (failed.environment === environment) return true
  if (failed.environment !== undefined || entryPoint === undefined) return false
  return buildErrorsOf(failed).some(({ place }) => isWithin(place.file, entryPoint))
}

/** A base is an application of its own only because its overlay cannot be parsed, or misspells its path. */
function isBaseOf(files: FileTree, base: Application, overlay: Application): boolean {
  const file = overlay.type === 'kustomize' && kustomizationFile(files, overlay.path)
  if (!file) return false
  const words: readonly string[] = fileText(files, file, 'scan').match(/[\w./-]+/g) ?? []
  const path = relative(overlay.path, base.path)
  return words.includes(path) || similarName(path, words) !== undefined
}

/** Whether the application would get the object if the source were built. See `otherApplicationsFinder` and `withSharedConfigMaps`. */
function wouldUse(files: FileTree, application: Application, failed: FailedSource, key: string): boolean {
  const { environment, type, manifests } = application
  if (environment !== undefined || isBaseOf(files, application, failed.application)) return true
  const isOtherVersion = indexManifests(manifests).workloads.some(({ manifest }) =>
    textMayDefine(failed.text, titleOf(manifest)),
  )
  return !isOtherVersion && (type === 'manifests' || key.startsWith('ConfigMap '))
}

/** A source with a wrong path, or with GitOps objects, would have deployed folders that now seem to be deployed by nothing. */
const mayDeployOthers = memoize(
  ({ text: { documents } }: FailedSource): boolean => documents.length === 0 || documents.some(mayAffectGitOps),
)

const keysProvidedBy = (applications: readonly Application[]): ReadonlySet<string> =>
  new Set(applications.flatMap(({ manifests }) => manifests.flatMap(({ object }) => providedBy(object))))

function lackedKeys({ manifests }: Application, provided: ReadonlySet<string>): readonly string[] {
  const { objects, hints } = requiredObjectsOf(manifests.map(({ object }) => object))
  return [...objects, ...hints].filter((key) => !provided.has(key))
}

function isAboutUnbuiltDependency(finding: Finding, failed: readonly FailedSource[]): boolean {
  const cause = causeUnder(missingDependencyRule, finding)
  return cause !== undefined && failed.some(({ text }) => textMayDefine(text, cause.target))
}

export function withUnbuiltObjects(files: FileTree, applications: readonly Application[]): readonly Application[] {
  if (applications.length < 2) return applications
  const deployed = applications.filter(({ ciValues }) => !ciValues)
  const allFailed = deployed
    .filter((application) => buildErrorsOf(application).length > 0)
    .map((application) => ({ application, text: sourceTextOf(files, { ...application, manifests: [] }) }))
  const membersOf = (name: string | undefined): readonly Application[] =>
    deployed.filter(({ environment }) => environment === name)
  const providedIn = lazyTable((environment: string) => keysProvidedBy(membersOf(environment)))
  const undeployed = lazy(() => membersOf(undefined).map((one) => sourceTextOf(files, one)))

  return applications.map((application) => {
    const { environment } = application
    const failed = allFailed.filter(
      (one) => one.application !== application && sharesCluster(one.application, application),
    )
    if (failed.length === 0) return application
    const unreached = environment !== undefined && failed.some(mayDeployOthers) ? undeployed() : []
    const isUnbuilt = (key: string): boolean =>
      failed.some((one) => textMayDefine(one.text, key) && wouldUse(files, application, one, key)) ||
      unreached.some((text) => textMayDefine(text, key))
    const provided = environment === undefined ? keysProvidedBy([application]) : providedIn(environment)
    const lacked = lackedKeys(application, provided)
    const unbuiltNames = lacked.filter(isUnbuilt).map(nameInKey)
    const unexplainedNames = lacked.map(nameInKey).filter((name) => !unbuiltNames.includes(name))
    return {
      ...application,
      findings: application.findings.filter((finding) => !isAboutUnbuiltDependency(finding, failed)),
      ...(unbuiltNames.length > 0 && { needsUnbuiltObjects: true, unexplainedNames }),
    }
  })
}
