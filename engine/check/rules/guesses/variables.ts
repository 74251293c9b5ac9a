/**
 * Lists the values that kubefold has to choose because the input does not state them, and the other values that are plausible.
 * `other-values.ts` tries those before an error is reported.
 *
 * - The namespace of the objects that name none is `default`. It may also be one that the files name, such as `shop`.
 * - A Helm release has the name of its chart. It may also have one that a reference implies, such as `prod` for `prod-config`.
 * - A made-up StorageClass binds a volume when the scheduler places a Pod. The real claim may be bound already.
 *
 * Each of these three is a **variable**. The other things that kubefold makes up need none. Inferred nodes and placeholders are made to
 * suit the Pods that use them, and a program that fails on made-up data is replaced by a stand-in.
 */
import { pathArgument } from '../../../std/shell-word.ts'
import { WHAT_EXISTS, withEvidence } from '../../findings/doubts.ts'
import {
  guessedNamespaceOf,
  isNamespaceOfPeers,
  type NamespaceContext,
  otherNamespacesOf,
} from '../../load/install-target/other-namespaces.ts'
import { otherReleaseNamesOf } from '../../load/install-target/other-release-names.ts'
import type { Application, InstallTarget } from '../../model/applications/application.ts'
import type { Environment } from '../../model/applications/environment.ts'
import type { Doubt } from '../../model/findings/doubt.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'

/** What differs from kubefold's own choices. */
export interface OtherValues extends InstallTarget {
  readonly bindsClaimsAtOnce?: true
}

export interface OtherValue {
  readonly values: OtherValues
  /** What the report says about an error that does not occur with this value, and the question that it asks the user. */
  readonly doubt: Doubt
  /** It is a namespace that a NetworkPolicy admits. A move there would let through whatever the policy blocks by mistake. */
  readonly evadesPolicy?: boolean
}

/** The other values of one variable, with the most likely first. */
export type Variable = readonly OtherValue[]

/** What is installed: an application, or the manifests of a Check. */
export type Installed = Pick<
  Application,
  'path' | 'manifests' | 'installNamespace' | 'isNamespaceGuessed' | 'release' | 'renderAt'
>

const pathInSentence = (path: string): string => (path === '.' ? 'this folder' : path)

function namespaceValue(installed: Installed, namespace: string): OtherValue {
  const { path } = installed
  const subject = `the namespace of ${pathInSentence(path)}`
  const doubt: Doubt = {
    about: 'content',
    reason: `kubefold put the objects that name no namespace into "${guessedNamespaceOf(installed)}", and this does not occur if they go into "${namespace}"`,
    question: {
      text: `What is ${subject}?`,
      command: `kubefold check ${pathArgument(path)} --namespace NAMESPACE`,
    },
    guessedSubject: subject,
  }
  return { values: { namespace }, doubt: withEvidence(doubt), evadesPolicy: isNamespaceOfPeers(installed, namespace) }
}

function releaseNameValues({ path, manifests, release, renderAt }: Installed): Variable {
  if (!renderAt || !release || release.isNamed) return []
  const subject = `the release name of ${pathInSentence(path)}`
  return otherReleaseNamesOf(manifests, release.name).map((releaseName) => ({
    values: { releaseName },
    doubt: withEvidence({
      about: 'content',
      reason: `kubefold named the release "${release.name}", and this does not occur if it is named "${releaseName}"`,
      question: { text: `What is ${subject}?`, command: `kubefold check ${pathArgument(path)} --release NAME` },
      guessedSubject: subject,
    }),
  }))
}

const BOUND_CLAIMS: OtherValue = {
  values: { bindsClaimsAtOnce: true },
  doubt: {
    about: 'surroundings',
    reason:
      'kubefold made up the storage, and this does not occur if the claim is bound already or its class binds at once',
    question: WHAT_EXISTS,
    guessedSubject: 'the binding of claims',
  },
}

/** Whether a workload sets `nodeName`. Only then does it matter when claims are bound, because its Pods never pass the scheduler. */
const bypassesScheduler = (manifests: readonly Manifest[]): boolean =>
  indexManifests(manifests).workloads.some(({ spec }) => spec.nodeName)

/**
 * The other values to try for the namespace, the release name and the binding of claims. A list is empty if there is nothing to vary.
 * @param sides One application, or its revisions before and after a change. They are installed with the same values.
 */
export function variablesOf(sides: readonly Installed[], context: NamespaceContext): readonly Variable[] {
  const guessed = sides.findLast(({ isNamespaceGuessed }) => isNamespaceGuessed)
  const manifests = sides.flatMap((side) => side.manifests)
  return [
    guessed
      ? otherNamespacesOf({ ...guessed, manifests }, context).map((name) =>
          namespaceValue({ ...guessed, manifests }, name),
        )
      : [],
    releaseNameValues(sides.at(-1)!),
    bypassesScheduler(manifests) ? [BOUND_CLAIMS] : [],
  ]
}

export const environmentWith = (environment: Environment, { bindsClaimsAtOnce }: OtherValues): Environment =>
  bindsClaimsAtOnce ? { ...environment, bindsClaimsAtOnce } : environment
