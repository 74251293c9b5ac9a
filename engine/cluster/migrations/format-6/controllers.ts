/** The keys that format 6 renamed in controllers, their clients, the API server and etcd. */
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
]

const API_SERVER: readonly Renaming[] = [
  {
    has: ['verb', 'resource'],
    keys: {
      foreseen: 'precomputedStatus',
      isComplete: 'isNormalized',
      mistakes: 'strictErrors',
      unreadable: 'parseError',
    },
  },
  {
    has: ['store', 'named'],
    keys: { named: 'generatedNameCounts', isGuarded: 'hasDynamicAdmission', told: 'auditAndEncryption' },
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

export const CONTROLLERS: readonly Renaming[] = [...COMMANDS, ...INFORMERS, ...API_SERVER, ...STORE]
