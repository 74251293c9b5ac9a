/** Lists the keys that format 6 of a saved simulated cluster renamed in controllers, their clients, the API server and etcd. */
import type { Renaming } from '../rename-keys.ts'

const COMMANDS: readonly Renaming[] = [
  {
    where: { do: 'ask' },
    has: ['ask'],
    keys: {
      do: 'kind',
      ask: 'request',
      tolerate: 'ignoredErrors',
      onRefusal: 'onError',
      otherwise: 'fallback',
      beyond: 'toCloudProvider',
      insists: 'retriesOnConflict',
    },
    values: { do: { ask: 'request' } },
  },
  { where: { do: 'record' }, has: ['about', 'reason'], keys: { do: 'kind' } },
  { where: { do: 'lookAgain' }, keys: { do: 'kind' }, values: { do: { lookAgain: 'requeueAfter' } } },
  { where: { do: 'retry' }, keys: { do: 'kind' }, values: { do: { retry: 'requeue' } } },
  { where: { do: 'remember' }, keys: { do: 'kind' }, values: { do: { remember: 'saveState' } } },
  { has: ['about', 'type', 'reason', 'message'], keys: { about: 'involvedObject', filling: 'argument' } },
]

const INFORMERS: readonly Renaming[] = [
  {
    has: ['queue', 'plans', 'wakening'],
    keys: {
      behind: 'staleCache',
      gathering: 'batchedKeys',
      memory: 'savedStates',
      bucket: 'rateLimiter',
      delivering: 'isDeliveryScheduled',
      wakening: 'pendingWorkers',
    },
  },
  { has: ['seen', 'own', 'heard'], keys: { seen: 'store', own: 'ownWrites', heard: 'observed' } },
  {
    has: ['line', 'lastNumber', 'states'],
    keys: { line: 'queued', lastNumber: 'lastSequence', working: 'processing' },
  },
  {
    under: ['states'],
    has: ['height'],
    values: { values: { waits: 'queued', taken: 'processing', wanted: 'dirty' } },
  },
]

/** A state is in the controller's memory, or still in a command that will save it. */
const savedState = (has: readonly string[], keys: Readonly<Record<string, string>>): Renaming => ({
  under: ['memory', 'value'],
  has,
  keys,
})

/** What each controller keeps for a key between syncs. Where several entries match, the first applies. */
const SAVED_STATES: readonly Renaming[] = [
  savedState(['generation'], { due: 'batchedSyncAt', wake: 'timerAt', setbacks: 'backoffRecord' }),
  savedState(['uid', 'since'], { due: 'evictAt', done: 'isEvicted' }),
  savedState([], { due: 'nextSyncAt', past: 'history', emptying: 'isDeletingContent', hasActed: 'hasChangedPods' }),
  savedState(['wish', 'hosts'], { wish: 'configKey' }),
  savedState(['unwanted'], { unwanted: 'detachRequestedAt', told: 'reportedPods', tries: 'attachFailures' }),
  {
    ...savedState(['what', 'done'], { what: 'step', done: 'doneAt' }),
    values: {
      what: {
        made: 'provision',
        larger: 'expandVolume',
        inside: 'expandFileSystem',
        attached: 'attach',
        detached: 'detach',
        copied: 'snapshot',
      },
    },
  },
  { has: ['advice', 'steps'], keys: { advice: 'recommendations', steps: 'scaleEvents' } },
  { has: ['at', 'pause'], keys: { at: 'deletedAt', pause: 'backoff' } },
  { has: ['balancers', 'slowness'], keys: { slowness: 'provisioningTime' } },
]

const RAFT: readonly Renaming[] = [
  {
    has: ['votedFor', 'silentSince'],
    keys: { silentSince: 'contactLostAt', successor: 'leadTransferee', isBeating: 'isHeartbeatScheduled' },
  },
]

const API_SERVER: readonly Renaming[] = [
  { under: ['foreseen'], has: ['uid', 'of', 'status'], keys: { of: 'baseStatus' } },
  {
    has: ['store', 'named'],
    keys: { named: 'generatedNameCounts', isGuarded: 'hasDynamicAdmission', told: 'auditAndEncryption' },
  },
  { has: ['said', 'sealedSince'], keys: { said: 'auditLog', sealedSince: 'encryptedSince' } },
  {
    has: ['seen', 'tellsExisting'],
    keys: { seen: 'lastRevision', tellsExisting: 'sendsInitialEvents', hasTold: 'hasSentEvents', until: 'deadline' },
  },
  { under: ['bootstrap'], has: ['at', 'written'], keys: { written: 'materialized' } },
]

const STORE: readonly Renaming[] = [
  { has: ['collections', 'diary'], keys: { diary: 'events', history: 'changeLog', removals: 'deletionCounts' } },
  { has: ['pages', 'written'], keys: { pages: 'bucketsBySecond', written: 'fullEvents' } },
  { has: ['revision', 'about', 'after'], keys: { about: 'involvedObject' } },
  {
    has: ['source', 'words', 'made'],
    keys: {
      words: 'template',
      filling: 'argument',
      version: 'resourceVersion',
      at: 'firstTime',
      last: 'lastTime',
      made: 'createRevision',
    },
  },
]

export const CONTROLLERS: readonly Renaming[] = [
  ...COMMANDS,
  ...INFORMERS,
  ...SAVED_STATES,
  ...API_SERVER,
  ...STORE,
  ...RAFT,
]
