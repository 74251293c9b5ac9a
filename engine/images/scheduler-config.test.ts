import { expect, test } from 'vitest'
import { parseSchedulerConfig } from './scheduler-config.ts'

const HEAD = 'apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n'
const CLIENT = 'clientConnection: { kubeconfig: /etc/kubernetes/scheduler.conf }\n'

/** Invalid files, each with the error that a real kube-scheduler reported. */
const INVALID_CONFIGS: readonly (readonly [string, string])[] = [
  [
    `${HEAD}${CLIENT}profile: []\nextenders: [{ urlPrefix: http://a, filterverb: x }]`,
    'strict decoding error: unknown field "extenders[0].filterverb", unknown field "profile"',
  ],
  [
    HEAD,
    'invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable',
  ],
  [
    `${HEAD}${CLIENT}extenders: [{ urlPrefix: http://a, bindVerb: b }, { urlPrefix: http://b, bindVerb: b, prioritizeVerb: p }]`,
    '[extenders[1].weight: Invalid value: 0: must have a positive weight applied to it, extenders: Invalid value: "found 2 extenders implementing bind": only one extender can implement bind]',
  ],
  [
    `${HEAD}${CLIENT}profiles: [{ schedulerName: a, plugins: { multiPoint: { enabled: [{ name: Coscheduling }] } } }]`,
    'initializing profiles: creating profile for scheduler name a: PreFilterPlugin "Coscheduling" does not exist',
  ],
  [
    `${HEAD}${CLIENT}profiles: [{ schedulerName: a, plugins: { filter: { enabled: [{ name: Coscheduling }] } } }]`,
    'initializing profiles: creating profile for scheduler name a: FilterPlugin "Coscheduling" does not exist',
  ],
  [
    `${HEAD}${CLIENT}profiles: [{ schedulerName: a }, { schedulerName: a }]`,
    'profiles[1].schedulerName: Duplicate value: {}',
  ],
  [
    `${HEAD}${CLIENT}profiles: [{ schedulerName: a, plugins: { filters: {} } }]`,
    'strict decoding error: unknown field "profiles[0].plugins.filters"',
  ],
]

test('invalid scheduler configurations fail with the upstream errors', () => {
  expect(INVALID_CONFIGS.map(([text]) => parseSchedulerConfig(text))).toEqual(
    INVALID_CONFIGS.map(([, problem]) => ({ problem })),
  )
  expect(parseSchedulerConfig(HEAD + CLIENT)).toHaveProperty('found')
})
