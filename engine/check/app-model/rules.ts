/**
 * Turns what kubefold has inferred about an application into image rules, which tell the simulation how each container behaves.
 *
 * Suppose that the container `web` has the image `shop/web:2`, and that its variables show that it calls `http://api/`. It gets a rule that
 * matches `shop/web:*` and the container `web`, and whose `paths` say that each request, except those of the probes, makes that call. The
 * rule for a database says in `keepsData` where its data is.
 *
 * A member is one container of a workload. The members with the same image and the same container name share one rule. Only the first rule
 * that matches a container applies, so a generated rule hides the user's own, and therefore includes what that one says.
 */
import { traitsOf } from '../../images/products/traits.ts'
import { type ImageReference, parseImage, withoutTagAndDigest } from '../../images/registry/image-reference.ts'
import type { ImageRule, StatedTraits } from '../../images/registry/image-settings.ts'
import { groupBy } from '../../std/group-by.ts'
import type { JsonObject } from '../../std/json-value.ts'
import { unique } from '../../std/lists.ts'
import { servedPortsOf } from '../checks/programs/calls/addresses.ts'
import { keyOfMember, type Member } from '../checks/programs/calls/members.ts'
import type { Application } from '../checks/programs/calls/named-calls.ts'
import { pathsOf, statedProbePaths } from '../checks/programs/calls/request-paths.ts'
import type { WorkingCall } from '../checks/programs/calls/working-calls.ts'
import { isBatchWorkload } from '../model/objects/workload.ts'
import type { DataStore, ModelContainer, Quorum } from '../model/risks/application-model.ts'
import { writtenRule } from '../schema/written-settings.ts'
import { UNKNOWN_DIRECTORY } from './state.ts'

export interface Inferred {
  /** The calls that need a rule. */
  readonly calls: readonly WorkingCall[]
  /** Where each member keeps data, if it keeps any. */
  readonly stores: ReadonlyMap<Member, DataStore | undefined>
  /** Set for a member whose replicas work only while a majority of them is up. */
  readonly quorums: ReadonlyMap<Member, Quorum | undefined>
}

export interface ModelRules {
  readonly containers: ReadonlyMap<Member, ModelContainer>
  /** The rules as a user would write them under `images`, with the most specific pattern first. */
  readonly images: readonly JsonObject[]
  /** The calls that were left out, because only some of the containers that share a rule make them. */
  readonly unshared: readonly WorkingCall[]
}

const referenceOf = ({ spec }: Member): ImageReference => parseImage(spec.image!) as ImageReference

/** The traits that the user's rules state. A trait, such as `keepsData`, describes an image without changing how it runs. */
function statedTraitsOf({ spec }: Member, userRules: readonly ImageRule[]): StatedTraits {
  const { keepsData, needsQuorum, mustBeSingle, user } = traitsOf(spec, userRules).stated
  const traits = Object.entries({ keepsData, needsQuorum, mustBeSingle, user })
  return Object.fromEntries(traits.filter(([, value]) => value !== undefined))
}

/** The traits that were inferred for all of `members`. `keepsData` is the directory of the data, or `true` if that is not known. */
function inferredTraitsOf(members: readonly Member[], { stores, quorums }: Inferred): StatedTraits {
  const [store] = members.map((member) => stores.get(member))
  const isStore = store && members.every((member) => stores.get(member))
  const hasDirectory = store?.medium !== 'container' || store.directory !== UNKNOWN_DIRECTORY
  return {
    ...(isStore && { keepsData: hasDirectory && store.directory.startsWith('/') ? store.directory : true }),
    ...(members.every((member) => quorums.get(member)) && { needsQuorum: true }),
  }
}

/**
 * The calls that a shared rule may contain. A rule applies its calls to all of its containers, so a call is kept only if each member either
 * makes it or is unaffected. A member is unaffected if it is in the caller's namespace and no Service sends it requests.
 */
function sharedCalls({ world }: Application, members: readonly Member[], calls: readonly WorkingCall[]) {
  const makes = (member: Member, url: string): boolean => calls.some((one) => one.from === member && one.url === url)
  const isUnaffected = ({ owner }: Member, { from }: WorkingCall): boolean =>
    owner.namespace === from.namespace && servedPortsOf(world, owner).length === 0
  return calls.filter((call) => members.every((member) => makes(member, call.url) || isUnaffected(member, call)))
}

/** The fields of a rule that the user has stated, such as `startup` or `paths./healthz`. Experiments do not guess or vary these. */
function knownFieldsOf(member: Member, stated: JsonObject): readonly string[] {
  const { match: _match, container: _container, paths: _paths, ...others } = stated
  const paths = unique([...Object.keys(member.rule?.paths ?? {}), ...statedProbePaths(member)])
  return [...Object.keys(others), ...paths.map((path) => `paths.${path}`)]
}

/**
 * Ranks the pattern of a rule: 0 if it has a digest, 1 if it has a tag, and 2 if it has neither. A pattern with neither also matches the
 * references that have one, so it must come after their rules.
 */
const generalityOf = ({ match }: JsonObject): number => [/@/, /:[^/]*$/, /^/].findIndex((form) => form.test(`${match}`))

/** Writes one rule for each pair of an image and a container name. What the user has stated wins over what was inferred. */
export function rulesOf(application: Application, inferred: Inferred, userRules: readonly ImageRule[]): ModelRules {
  const { members: all } = application
  const byRepository = groupBy(all, (member) => referenceOf(member).repository)
  const callsByCaller = groupBy(inferred.calls, ({ from }) => keyOfMember(from))
  const containers = new Map<Member, ModelContainer>()
  const unshared: WorkingCall[] = []
  for (const members of groupBy(all, (member) => `${referenceOf(member).name} ${member.spec.name}`).values()) {
    const first = members[0]!
    const { repository, name } = referenceOf(first)
    // If the application uses only one tag of the image, the rule matches every tag, so that it still applies after the next release.
    const isOnlyTag = byRepository.get(repository)!.every((other) => referenceOf(other).name === name)
    const match = isOnlyTag ? `${withoutTagAndDigest(first.spec.image!)}:*` : first.spec.image!
    const own = members.flatMap((member) =>
      isBatchWorkload(member.owner) ? [] : (callsByCaller.get(keyOfMember(member)) ?? []),
    )
    const calls = sharedCalls(application, members, own)
    unshared.push(...own.filter((call) => !calls.includes(call)))
    // `defined` means that the user has written a program that simulates the image. That program cannot be copied into this rule, so the
    // rule gets only traits, which do not hide it.
    const isDefined = first.rule?.defined !== undefined
    const paths = isDefined ? undefined : pathsOf(members, unique(calls.map(({ url }) => url)))
    const scope = { match, container: first.spec.name }
    const stated = { ...scope, ...(!isDefined && first.rule), ...statedTraitsOf(first, userRules), ...scope }
    const isModelled = isDefined || (!paths && members.some(({ isStandIn }) => !isStandIn))
    // A rule with nothing but `match` and `container` would ask for a stand-in. `keepsData: false` prevents that for a modelled image.
    const traits = { ...(isModelled && { keepsData: false }), ...inferredTraitsOf(members, inferred) }
    const rule = writtenRule({ ...scope, ...traits, ...stated, ...(paths && { paths }) })
    for (const member of members) {
      const knownFields = knownFieldsOf(member, writtenRule(stated))
      containers.set(member, { name: member.spec.name, rule, knownFields, ...(isModelled && { isModelled }) })
    }
  }
  const images = unique([...containers.values()].map(({ rule }) => rule))
  return { containers, images: images.toSorted((one, other) => generalityOf(one) - generalityOf(other)), unshared }
}
