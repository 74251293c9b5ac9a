/**
 * Lists the mutants of the Checks' manifests, with those first that are most likely to show whether an expectation
 * works.
 *
 * The mutants are of these sorts:
 * - An optional object, setting or rule is left out, such as a PodDisruptionBudget, a probe or a clause of an admission
 *   policy.
 * - A setting is weakened, as with one replica, another strategy, a slow start, an `emptyDir` for a claim, or `Warn`
 *   for `Deny`.
 * - More is allowed, as with a wider Role, selector or NetworkPolicy, or a binding to `cluster-admin`.
 * - A field that an expectation names is changed, as with another label, a limit ten times as large, or the tag
 *   `latest`.
 * - A reference is broken by a misspelt name, key, address or port.
 */
import { groupBy } from '../../../std/group-by.ts'
import { jsonAtPath, jsonListAt, toPlainJson } from '../../../std/json-value.ts'
import { distinctBy, interleave, unique } from '../../../std/lists.ts'
import { type Place, placeText } from '../../model/findings/finding.ts'
import { builtInKindOf, kindOf, nameOf } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { Mutation } from '../../mutations/mutation.ts'
import { listMutations } from '../../mutations/mutations.ts'
import { listWeakenings } from '../../mutations/weaken/weakenings.ts'
import { mutableManifestsOf } from './mutant-inputs.ts'
import type { Subject } from './subject.ts'

/** A mutation of the manifests of one Check. */
export interface Candidate {
  readonly subject: Subject
  readonly mutation: Mutation
  readonly target: Manifest
  readonly place: Place
  /** An expectation names the changed field, or is about something that such a mistake usually decides. */
  readonly isOnTopic: boolean
  /** It is on the topic of an expectation that is not just about other objects. */
  readonly isRelated: boolean
}

/** One mistake in the files, as each Check that deploys its object sees it. */
export type Mutant = readonly Candidate[]

/** Words of an expectation, and the kinds, fields and types of mutation that usually decide it. This only directs the effort. */
const TOPICS = [
  ['can permissions', 'wider-role wider-binding RoleBinding ClusterRoleBinding'],
  ['reaches clients destinations', 'NetworkPolicy'],
  [
    'refused admitted',
    'ValidatingAdmissionPolicy ValidatingAdmissionPolicyBinding Namespace ResourceQuota LimitRange wider-role',
  ],
  ['eventually stable then', 'slow-start'],
  ['lostData', 'ephemeral-storage'],
  ['jobs Job', 'concurrencyPolicy suspend initContainers helm.sh/hook'],
  [
    'ready rolledOut readyReplicas availableReplicas runningPods answers failedRequests errorRate latency throughput',
    'replicas strategy updateStrategy initContainers readinessProbe livenessProbe startupProbe preStop terminationGracePeriodSeconds topologySpreadConstraints affinity PodDisruptionBudget HorizontalPodAutoscaler',
  ],
].map((topic) => topic.map((words) => words.split(' ')))

/** In the selector `app=web`, `app` picks objects, and is not a field that the expectation judges. */
const LABEL_KEY = /(?<=['",])[\w./-]+!?=(?!=)/g

/** Nor is `resources` in the argument `{'resources': ['secrets']}`. */
const OPTION_KEY = /[{,]\s*'\w+'\s*:/g

/** The words of each expectation as it was written, and of each step that must be refused. */
function wordsOfExpectations({ object }: Manifest): readonly (readonly string[])[] {
  const refusals = jsonListAt(object, 'spec', 'steps').filter((step) => jsonAtPath(step, 'refused'))
  return [...jsonListAt(object, 'spec', 'expect'), ...refusals].map((written) => {
    const text = JSON.stringify(toPlainJson(written), (key, value) => (key === 'because' ? undefined : value))
    return (
      text
        .replaceAll('\\n', ' ')
        .replace(LABEL_KEY, '')
        .replace(OPTION_KEY, ' ')
        .match(/\w[\w-]*/g) ?? []
    )
  })
}

/** How many of the things that the words speak of a weakening bears on. */
function sharedTopics({ type, site, isBreaking }: Mutation, target: Manifest, words: readonly string[]): number {
  const keys = site!.path.filter((step) => typeof step === 'string')
  // A privileged init container is about privileges, and not about the order of a start.
  const traits = [type, kindOf(target), ...(type === 'unsafe-setting' ? [] : keys)]
  const isNamed = (word = ''): boolean => words.includes(word)
  const topics = TOPICS.filter(
    ([said, decisive]) => said!.some(isNamed) && decisive!.some((one) => traits.includes(one)),
  )
  return isBreaking ? 0 : topics.length + Number(isNamed(keys.at(-1)))
}

/** The settings of an object outside its Pod template decide what becomes of it, so they bear on an expectation about the status of its kind. */
function decidesStatus({ site, isBreaking }: Mutation, target: Manifest, words: readonly string[]): boolean {
  const isNamed = [kindOf(target), builtInKindOf(target)?.plural].some((name) => name && words.includes(name))
  return (
    isNamed && words.includes('status') && !isBreaking && site!.path[0] === 'spec' && !site!.path.includes('template')
  )
}

const isOnTopicOf = (mutation: Mutation, target: Manifest, words: readonly string[]): boolean =>
  sharedTopics(mutation, target, words) > 0 || decidesStatus(mutation, target, words)

/** A request may reach any workload through the calls of others. */
const REQUEST_WORDS = ['http', 'https', 'failedRequests', 'errorRate', 'latency', 'throughput']

const isDestinationOf = (target: Manifest, words: readonly string[]): boolean =>
  kindOf(target) === 'Service' &&
  words.includes(nameOf(target) ?? '') &&
  (words.includes('answers') || words.includes('reaches'))

/** Whether the words name some workloads, and the target is another one. */
function isAboutOthers(target: Manifest, workloads: readonly Manifest[], words: readonly string[]): boolean {
  if (!workloads.includes(target) || REQUEST_WORDS.some((word) => words.includes(word))) return false
  const named = workloads.filter((workload) => words.includes(nameOf(workload) ?? ''))
  return named.length > 0 && !named.includes(target)
}

function candidatesOf(subject: Subject, expectations: readonly (readonly string[])[]): readonly Candidate[] {
  const words = expectations.flat()
  const manifests = mutableManifestsOf(subject.inputs)
  const objects = manifests.map(({ object }) => object)
  const workloads = indexManifests(manifests).workloads.map(({ manifest }) => manifest)
  const siteOf = ({ object, field }: Mutation): string => `${object} ${field}`
  // The weakenings decide which whole objects are left out.
  const breaking = listMutations(objects, subject.options.seed).filter(
    ({ isBreaking, isRejected, field }) => isBreaking && !isRejected && field !== undefined,
  )
  // One wrong value in a field tests a Check as well as another.
  return [...listWeakenings(objects, new Set(words)), ...distinctBy(breaking, siteOf)].map((mutation) => {
    const target = manifests[mutation.site!.index]!
    const { file, line, column } = target.placeOf(mutation.site!.path.map(String))
    return {
      subject,
      mutation,
      target,
      place: { file, line, column },
      isOnTopic: isOnTopicOf(mutation, target, words),
      // A breaking mutation is never on topic, but it can still touch what an expectation reads.
      isRelated: expectations.some(
        (own) =>
          (isOnTopicOf({ ...mutation, isBreaking: false }, target, own) || isDestinationOf(target, own)) &&
          !isAboutOthers(target, workloads, own),
      ),
    }
  })
}

function relevanceOf({ mutation, target }: Candidate, words: readonly string[]): number {
  const isAboutObject = [...mutation.names, builtInKindOf(target)?.plural].some((name) => name && words.includes(name))
  return 4 * sharedTopics(mutation, target, words) + 2 * Number(isAboutObject) + Number(!mutation.isBreaking)
}

/** Among equally relevant candidates, the sorts of mistake take turns, so that 200 workloads do not each lose a replica first. */
function rankedFor(words: readonly string[], candidates: readonly Candidate[]): readonly Candidate[] {
  const sortOf = ({ mutation, target }: Candidate): string => `${mutation.type} ${kindOf(target)} ${mutation.field}`
  return [...groupBy(candidates, (candidate) => String(relevanceOf(candidate, words)))]
    .sort(([one], [other]) => Number(other) - Number(one))
    .flatMap(([, equals]) => interleave([...groupBy(equals, sortOf).values()]))
}

/** The expectations take turns. */
export function listMutants(subjects: readonly Subject[]): readonly Mutant[] {
  const rankings = subjects.flatMap((subject) => {
    const expectations = wordsOfExpectations(subject.options.manifest)
    const candidates = candidatesOf(subject, expectations)
    return (expectations.length > 0 ? expectations : [[]]).map((words) => rankedFor(words, candidates))
  })
  const mistakeOf = ({ place, mutation }: Candidate): string => `${placeText(place)} ${mutation.description}`
  return [...groupBy(unique(interleave(rankings)), mistakeOf).values()]
}
