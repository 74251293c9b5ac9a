/** Writes the model as image rules, one for each image and name of a container. Each includes the user's own rule, which it hides. */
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
  readonly stores: ReadonlyMap<Member, DataStore | undefined>
  readonly quorums: ReadonlyMap<Member, Quorum | undefined>
}

export interface ModelRules {
  readonly containers: ReadonlyMap<Member, ModelContainer>
  readonly images: readonly JsonObject[]
  /** The calls that only some of the containers with one rule make. */
  readonly unshared: readonly WorkingCall[]
}

const referenceOf = ({ spec }: Member): ImageReference => parseImage(spec.image!) as ImageReference

function statedTraitsOf({ spec }: Member, userRules: readonly ImageRule[]): StatedTraits {
  const { keepsData, needsQuorum, mustBeSingle, user } = traitsOf(spec, userRules).stated
  const traits = Object.entries({ keepsData, needsQuorum, mustBeSingle, user })
  return Object.fromEntries(traits.filter(([, value]) => value !== undefined))
}

function inferredTraitsOf(members: readonly Member[], { stores, quorums }: Inferred): StatedTraits {
  const [store] = members.map((member) => stores.get(member))
  const isStore = store && members.every((member) => stores.get(member))
  const hasDirectory = store?.medium !== 'container' || store.directory !== UNKNOWN_DIRECTORY
  return {
    ...(isStore && { keepsData: hasDirectory && store.directory.startsWith('/') ? store.directory : true }),
    ...(members.every((member) => quorums.get(member)) && { needsQuorum: true }),
  }
}

/** A rule applies its calls to all of its containers, so each that may get a request must make them. */
function sharedCalls({ world }: Application, members: readonly Member[], calls: readonly WorkingCall[]) {
  const makes = (member: Member, url: string): boolean => calls.some((one) => one.from === member && one.url === url)
  const isUnaffected = ({ owner }: Member, { from }: WorkingCall): boolean =>
    owner.namespace === from.namespace && servedPortsOf(world, owner).length === 0
  return calls.filter((call) => members.every((member) => makes(member, call.url) || isUnaffected(member, call)))
}

function knownFieldsOf(member: Member, stated: JsonObject): readonly string[] {
  const { match: _match, container: _container, paths: _paths, ...others } = stated
  const paths = unique([...Object.keys(member.rule?.paths ?? {}), ...statedProbePaths(member)])
  return [...Object.keys(others), ...paths.map((path) => `paths.${path}`)]
}

/** A pattern without a tag or a digest also matches the references with one, so it comes after those. */
const generalityOf = ({ match }: JsonObject): number => [/@/, /:[^/]*$/, /^/].findIndex((form) => form.test(`${match}`))

export function rulesOf(application: Application, inferred: Inferred, userRules: readonly ImageRule[]): ModelRules {
  const { members: all } = application
  const byRepository = groupBy(all, (member) => referenceOf(member).repository)
  const callsByCaller = groupBy(inferred.calls, ({ from }) => keyOfMember(from))
  const containers = new Map<Member, ModelContainer>()
  const unshared: WorkingCall[] = []
  for (const members of groupBy(all, (member) => `${referenceOf(member).name} ${member.spec.name}`).values()) {
    const first = members[0]!
    const { repository, name } = referenceOf(first)
    // A rule for every tag still applies after the next release.
    const isOnlyTag = byRepository.get(repository)!.every((other) => referenceOf(other).name === name)
    const match = isOnlyTag ? `${withoutTagAndDigest(first.spec.image!)}:*` : first.spec.image!
    const own = members.flatMap((member) =>
      isBatchWorkload(member.owner) ? [] : (callsByCaller.get(keyOfMember(member)) ?? []),
    )
    const calls = sharedCalls(application, members, own)
    unshared.push(...own.filter((call) => !calls.includes(call)))
    // A program that the user has written cannot be copied, and a rule with only traits does not hide it.
    const isDefined = first.rule?.defined !== undefined
    const paths = isDefined ? undefined : pathsOf(members, unique(calls.map(({ url }) => url)))
    const scope = { match, container: first.spec.name }
    const stated = { ...scope, ...(!isDefined && first.rule), ...statedTraitsOf(first, userRules), ...scope }
    const isModelled = isDefined || (!paths && members.some(({ isStandIn }) => !isStandIn))
    // A rule without any other field would ask for a stand-in.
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
