import { expect, test } from 'vitest'
import '../../../../parts/index.ts'
import { readyPodCount, traceOfCheck, workload } from '../../exhaustive-fixtures.ts'
import { independenceOf } from './independence.ts'
import { relevanceOf } from './relevance.ts'

const on = (nodeName: string) => ({ kind: 'StatefulSet', replicas: 1, pod: { nodeName } })
const OBJECTS = [...workload('web', on('node-1')), ...workload('api', on('node-2'))]

const podChange = (app: string, ordinal: number, node: string, changesAvailability: boolean) => ({
  type: 'pod',
  pod: `default/${app}-${ordinal}`,
  workload: `StatefulSet default/${app}`,
  node,
  changesAvailability,
})

/** The first expectation is about web, and the second about api. */
const changesOf = ([ofWeb, ofApi]) => ({
  step: { type: 'step' },
  cluster: { type: 'cluster' },
  routes: { type: 'routes' },
  activity: { type: 'activity', client: 'job-controller' },
  write: { type: 'write', client: 'job-controller' },
  'web-monitor': { type: 'monitor', expectation: ofWeb },
  'api-monitor': { type: 'monitor', expectation: ofApi },
  'web-0-stage': podChange('web', 0, 'node-1', false),
  'web-1-stage': podChange('web', 1, 'node-2', false),
  'web-1-ready': podChange('web', 1, 'node-2', true),
  'api-0-ready': podChange('api', 0, 'node-2', true),
})

/** For each `KIND TARGET`, the changes that make a new moment count. */
function relevantChanges(ofWeb: object, faults: readonly string[]) {
  const trace = traceOfCheck({ expect: [ofWeb, { always: `${readyPodCount('api')} > 0` }] }, OBJECTS)
  const changes = Object.entries(changesOf(trace.run.check.expect))
  const entries = faults.map((fault) => {
    const [kind, ...target] = fault.split(' ')
    const isRelevant = relevanceOf(trace, independenceOf(trace), kind, target.join(' '), trace.instants[0])
    return [fault, changes.flatMap(([name, change]) => (isRelevant(change) ? name : [])).join(' ')]
  })
  return Object.fromEntries(entries)
}

const ANY_STATE = 'step cluster routes web-monitor api-monitor web-0-stage web-1-stage web-1-ready api-0-ready'

test.each([
  [
    { always: `${readyPodCount('web')} > 0` },
    {
      'PodDeletion default/web-0': 'step cluster web-monitor web-0-stage web-1-ready',
      'NodeCrash node-1': 'step cluster web-monitor api-monitor web-0-stage web-1-ready api-0-ready',
      'KubeletCrash node-1': 'step cluster web-monitor api-monitor web-0-stage',
      'NetworkPartition node-1 node-2': ANY_STATE.replace(' routes', ''),
      'RegistryOutage registry.example.com': ANY_STATE,
      'WatchDelay job-controller': 'step cluster',
      'WatchDelay node-lifecycle-controller': 'step cluster web-monitor api-monitor',
    },
  ],
  [
    { always: "answers('web:80')" },
    { 'PodDeletion default/web-0': 'step cluster routes web-monitor web-0-stage web-1-ready' },
  ],
  [
    { always: 'true', after: 'lastFault' },
    { 'WatchDelay job-controller': ANY_STATE, 'KubeletCrash node-1': ANY_STATE },
  ],
])('with %j, a fault depends only on the changes that it can affect', (expectation, expected) => {
  expect(relevantChanges(expectation, Object.keys(expected))).toEqual(expected)
})

test('for a controller, only the event that sets off a write counts, and not those of other controllers', () => {
  const trace = traceOfCheck(
    { steps: [{ after: '1s', run: 'kubectl scale deployment/web --replicas 2' }] },
    workload('web', { replicas: 1 }),
  )
  const client = 'replicaset-controller'
  const isRelevant = relevanceOf(trace, independenceOf(trace), 'WatchDelay', client, trace.instants[0])
  const ofClients = trace.instants.flatMap(({ changes }) => changes).filter((change) => 'client' in change)
  const own = ofClients.filter((change) => change.client === client)
  const relevant = ofClients.filter(isRelevant)
  expect(own).toEqual(expect.arrayContaining(relevant))
  expect(relevant[0]).toBe(own[0])
  expect(relevant).toHaveLength(own.filter(({ type }) => type === 'write').length)
})
