/**
 * Maps the former names of facts, the input events of the simulation, to the current ones. Saved clusters and share links contain the
 * former names, and callers of the library may still use them.
 */

import type { Key } from '../../../api/object.ts'
import type { ApiRequest } from '../../../client/controller.ts'
import type { HookName } from '../../../node/fact.ts'
import type { ServiceName } from '../../../node/host/units.ts'
import type { ProbeKind, ProbeResult } from '../../../node/kubelet/prober/worker.ts'
import { isMap } from '../../../std/json-value.ts'
import type { Millis } from '../../../std/time.ts'
import type { ControlPlaneEvent } from '../../control-plane/state.ts'
import type { CloudOperation, Fact, FetchedResponse } from '../../fact.ts'
import { type Renaming, renameOwnKeys } from '../rename-keys.ts'

type LegacyCloudOperation =
  | { readonly do: 'rent' | 'mend' }
  | { readonly do: 'giveBack'; readonly machine: string }
  | { readonly do: 'fail'; readonly saying: string }

/** @deprecated These facts keep working, but each has a standard name. */
export type LegacyFact =
  | LegacyMachineFact
  | { readonly type: 'calm/restored' }
  | { readonly type: 'cloud/touched'; readonly deed: CloudOperation | LegacyCloudOperation }
  | { readonly type: 'ask/arrived'; readonly from: string; readonly ask: ApiRequest; readonly tag?: string }
  | { readonly type: 'request/arrived'; readonly client: string; readonly key: Key; readonly asks: number }
  | { readonly type: 'requests/lost'; readonly client: string; readonly count: number; readonly answer?: true }
  | { readonly type: 'program/woke'; readonly terminal: string }
  | { readonly type: 'page/fetched'; readonly address: string; readonly page: FetchedResponse }
  | { readonly type: 'control-plane/happened'; readonly event: ControlPlaneEvent | LegacyControlPlaneEvent }

type LegacyPodFact = { readonly pod: string } & (
  | { readonly type: 'mirror/missed' | 'pod/forgotten' | 'deadline/passed' }
  | { readonly type: 'pod/due'; readonly at: Millis }
  | { readonly type: 'process/woke'; readonly process: string; readonly at: Millis }
  | { readonly type: 'grace/ended'; readonly container: string }
  | { readonly type: 'container/typed'; readonly container: string; readonly text: string }
  | { readonly type: 'session/typed'; readonly session: string; readonly text: string }
  | { readonly type: 'hook/finished'; readonly container: string; readonly hook: HookName; readonly problem: string }
  | {
      readonly type: 'probe/answered'
      readonly container: string
      readonly probe: ProbeKind
      readonly askedAt: Millis
      readonly answer: ProbeResult
    }
)

type LegacyMachineFact = { readonly machine: string } & (
  | LegacyPodFact
  | { readonly type: 'node/judged' }
  | {
      readonly type: 'service/asked'
      readonly service: ServiceName
      readonly verb: 'start' | 'stop' | 'restart' | 'enable' | 'disable' | 'retry' | 'found'
    }
)

type LegacyControlPlaneEvent =
  | { readonly type: 'etcd/happened'; readonly member: string; readonly fact: unknown }
  | { readonly type: 'etcd/said'; readonly member: string; readonly text: string }

const renamedFact = (oldType: string, type: string, keys: Renaming['keys'] = {}): Renaming => ({
  where: { type: oldType },
  keys,
  values: { type: { [oldType]: type } },
})

const raftType = (type: string, newType: string, has: readonly string[]): Renaming => ({
  where: { type },
  has,
  values: { type: { [type]: newType } },
})

/** The inputs of an etcd member, and the messages in them. */
const RAFT_FACTS: readonly Renaming[] = [
  { has: ['isPre', 'term'], keys: { isPre: 'isPreVote' } },
  raftType('vote/asked', 'MsgVote', ['term']),
  raftType('vote/answered', 'MsgVoteResp', ['term']),
  raftType('entries/sent', 'MsgApp', ['term']),
  raftType('entries/answered', 'MsgAppResp', ['term']),
  raftType('snapshot/sent', 'MsgSnap', ['term']),
  raftType('campaign/asked', 'MsgTimeoutNow', ['term']),
  raftType('silence/began', 'contact/lost', []),
  raftType('silence/ended', 'contact/restored', []),
  raftType('patience/ended', 'election/timedOut', ['since']),
  raftType('transfer/asked', 'transfer/requested', ['to']),
]

const API_REQUESTS: readonly Renaming[] = [
  {
    has: ['verb', 'resource'],
    keys: {
      foreseen: 'precomputedStatus',
      isComplete: 'isNormalized',
      mistakes: 'strictErrors',
      unreadable: 'parseError',
    },
  },
  { under: ['foreseen'], has: ['uid', 'status'], keys: { of: 'baseStatus' } },
]

export const FACTS: readonly Renaming[] = [
  ...RAFT_FACTS,
  ...API_REQUESTS,
  renamedFact('calm/restored', 'faults/healed'),
  renamedFact('cloud/touched', 'cloud/changed', { deed: 'operation' }),
  renamedFact('ask/arrived', 'component/requested', { ask: 'request' }),
  renamedFact('program/woke', 'terminal/timerFired'),
  renamedFact('page/fetched', 'url/fetched', { address: 'url', page: 'response' }),
  renamedFact('control-plane/happened', 'control-plane/event'),
  renamedFact('etcd/happened', 'etcd/raftEvent'),
  renamedFact('etcd/said', 'etcd/logged'),
  renamedFact('node/judged', 'node/conditionsDue'),
  renamedFact('service/asked', 'service/requested'),
  renamedFact('mirror/missed', 'mirrorPod/retried'),
  renamedFact('pod/due', 'pod/syncDue'),
  renamedFact('pod/forgotten', 'pod/cleanedUp'),
  renamedFact('probe/answered', 'probe/finished', { askedAt: 'startedAt', answer: 'result' }),
  renamedFact('session/typed', 'session/input'),
  renamedFact('container/typed', 'container/input'),
  renamedFact('deadline/passed', 'activeDeadline/exceeded'),
  renamedFact('grace/ended', 'gracePeriod/expired'),
  renamedFact('process/woke', 'process/timerFired'),
  { where: { type: 'service/asked' }, values: { verb: { found: 'runtimeConnected' } } },
  { where: { type: 'hook/finished' }, keys: { problem: 'error' } },
  { where: { type: 'request/arrived' }, keys: { asks: 'count' } },
  { where: { type: 'requests/lost' }, keys: { answer: 'responseOnly' } },
  {
    under: ['deed'],
    keys: { saying: 'message' },
    values: { do: { rent: 'create', giveBack: 'delete', mend: 'recover' } },
  },
]

/** For each key of a fact or of its parts, the fields that hold an object with former names of its own. */
const NESTED: Readonly<Record<string, readonly string[]>> = {
  '': ['deed', 'event', 'ask'],
  event: ['fact'],
  fact: ['message'],
  ask: ['foreseen'],
}

/** Migrates a fact or an object inside it. `holder` is the key under which it is held, and is empty for the fact itself. */
function migratePart(part: object, holder: string): object {
  const fields: Record<string, unknown> = { ...part }
  for (const key of NESTED[holder] ?? []) {
    const nested = fields[key]
    if (isMap(nested)) fields[key] = migratePart(nested, key)
  }
  return renameOwnKeys(fields, holder, FACTS)
}

/** Gives a fact from outside its current names. It validates nothing, and keeps whatever it does not know. */
export const migrateFact = (fact: Fact | LegacyFact): Fact => migratePart(fact, '') as Fact
