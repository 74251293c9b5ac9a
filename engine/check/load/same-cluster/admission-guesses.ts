/**
 * Records the guesses on which the admission policies of an environment may deny an object that the real cluster admits.
 *
 * An error that a wrong guess would explain is lowered to a warning.
 *
 * A ValidatingAdmissionPolicy or MutatingAdmissionPolicy applies to all applications of its environment, as if it were
 * installed first. Examples of a guess are a made-up value of a variable, and the labels of a Namespace that is not in
 * the input. A policy whose parameters are a custom resource is not evaluated.
 */
import { groupBy } from '../../../std/group-by.ts'
import type { Application } from '../../model/applications/application.ts'
import { type Guess, withGuesses } from '../../model/applications/guess.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { builtInKindOf, isBuiltIn, nameOf, namespaceOf, titleOf } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { type BoundPolicy, boundPoliciesIn, isAdmissionPolicyOrBinding } from '../references/admission-policies.ts'
import { hasMadeUpValues, isSameCluster } from './uncertain-input.ts'

interface DeployedPolicy extends BoundPolicy {
  /** The application that deploys the binding. */
  readonly owner: Application
  /** The policy, its binding or one of its parameters has a made-up value. */
  readonly isPartlyMadeUp: boolean
}

/** The API server names the binding in its answer, which a finding about an object, an upgrade or a workload's Pods quotes. */
const isDenialBy = ({ binding }: BoundPolicy, { message, because = [] }: Finding): boolean =>
  [message, ...because].some((text) => text.includes(`with binding '${nameOf(binding)}' denied request`))

/** A guess that may cause one of the policies to deny one of the manifests. */
function denialGuess(
  policies: readonly BoundPolicy[],
  manifests: readonly Manifest[],
  message: string,
  config?: string,
): readonly Guess[] {
  if (policies.length === 0 || manifests.length === 0) return []
  const titles = new Set<string | undefined>(manifests.map(titleOf))
  return [
    {
      assumption: { topic: 'input', subject: 'admission policies', message, place: manifests[0]!.place },
      ...(config !== undefined && { answer: { config } }),
      mayCause: (finding) => titles.has(finding.object) && policies.some((policy) => isDenialBy(policy, finding)),
    },
  ]
}

const SET_VARIABLES = 'variables: {NAME: VALUE}'

function admissionGuessesOf(
  application: Application,
  policies: readonly DeployedPolicy[],
  namespaces: ReadonlySet<string | undefined>,
): readonly Guess[] {
  const { manifests } = application
  return [
    ...denialGuess(
      policies.filter(({ owner }) => !isSameCluster(application, owner)),
      manifests,
      'those of Applications in other folders were applied, although "in-cluster" may mean another cluster there',
    ),
    ...denialGuess(
      policies.filter(({ readsNamespace }) => readsNamespace),
      manifests.filter(
        (manifest) => builtInKindOf(manifest)?.namespaced !== false && !namespaces.has(namespaceOf(manifest)),
      ),
      'a Namespace that is not in the input was assumed to have no labels or annotations; add its file to "cluster.assume" in kubefold.yaml',
      'cluster: {assume: [{path: FILE}]}  # FILE defines the Namespace',
    ),
    ...denialGuess(
      policies.filter(({ readsTrackingMetadata }) => readsTrackingMetadata),
      manifests,
      'they were evaluated without the labels and annotations that Flux, Argo CD and Helm add',
    ),
    ...denialGuess(
      policies.filter(({ isPartlyMadeUp }) => isPartlyMadeUp),
      manifests,
      'they have made-up values for variables that are not in the input',
      SET_VARIABLES,
    ),
    ...denialGuess(
      policies,
      manifests.filter((manifest) => hasMadeUpValues(application, manifest)),
      'they were evaluated on made-up values for variables that are not in the input',
      SET_VARIABLES,
    ),
  ]
}

function deployedPoliciesOf(members: readonly Application[]): readonly DeployedPolicy[] {
  const owners = new Map(members.flatMap((owner) => owner.manifests.map((manifest) => [manifest, owner] as const)))
  return boundPoliciesIn(indexManifests([...owners.keys()]))
    .filter(({ obstacle }) => !obstacle)
    .map((policy) => ({
      ...policy,
      owner: owners.get(policy.binding)!,
      isPartlyMadeUp: policy.objects.some(({ manifest }) => hasMadeUpValues(owners.get(manifest)!, manifest)),
    }))
}

export function withAdmissionGuesses(
  applications: readonly Application[],
  existing: readonly Manifest[],
): readonly Application[] {
  const guesses = new Map<Application, readonly Guess[]>()
  const inEnvironments = applications.filter(({ environment }) => environment !== undefined)
  for (const members of groupBy(inEnvironments, ({ environment }) => environment!).values()) {
    const manifests = members.flatMap((member) => member.manifests)
    // Finding the policies decodes every object, which most environments do not need here.
    if (!manifests.some(isAdmissionPolicyOrBinding)) continue
    const policies = deployedPoliciesOf(members)
    const namespaces = new Set([...manifests, ...existing].filter((one) => isBuiltIn(one, 'Namespace')).map(nameOf))
    for (const member of members) guesses.set(member, admissionGuessesOf(member, policies, namespaces))
  }
  return applications.map((application) => withGuesses(application, guesses.get(application) ?? []))
}
