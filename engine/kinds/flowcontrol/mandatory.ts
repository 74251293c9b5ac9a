/**
 * The mandatory priority levels and FlowSchemas of API Priority and Fairness, whose specs are fixed.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/apis/flowcontrol/bootstrap/default.go
 */
import type { Draft } from '../../api/object.ts'

export const group = (name: string): Draft => ({ kind: 'Group', group: { name } })

export const ALL_USERS: readonly Draft[] = [group('system:unauthenticated'), group('system:authenticated')]

export const ALL_REQUESTS: Draft = {
  resourceRules: [{ verbs: ['*'], apiGroups: ['*'], resources: ['*'], clusterScope: true, namespaces: ['*'] }],
  nonResourceRules: [{ verbs: ['*'], nonResourceURLs: ['*'] }],
}

export const MANDATORY_LEVELS: Readonly<Record<string, Draft>> = {
  'catch-all': {
    type: 'Limited',
    limited: { nominalConcurrencyShares: 5, lendablePercent: 0, limitResponse: { type: 'Reject' } },
  },
  exempt: { type: 'Exempt', exempt: { nominalConcurrencyShares: 0, lendablePercent: 0 } },
}

export const MANDATORY_SCHEMAS: Readonly<Record<string, Draft>> = {
  exempt: {
    priorityLevelConfiguration: { name: 'exempt' },
    matchingPrecedence: 1,
    rules: [{ subjects: [group('system:masters')], ...ALL_REQUESTS }],
  },
  'catch-all': {
    priorityLevelConfiguration: { name: 'catch-all' },
    matchingPrecedence: 10_000,
    distinguisherMethod: { type: 'ByUser' },
    rules: [{ subjects: ALL_USERS, ...ALL_REQUESTS }],
  },
}
