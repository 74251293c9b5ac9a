import { describe, expect } from 'vitest'
import {
  deployment,
  forkWith,
  NOTHING,
  patching,
  pod,
  SLEEPER,
  testAnswers,
  testLines,
  webCluster,
} from '../../../tests/diagnosis/answers.ts'
import { manifest, script } from '../../../tests/diagnosis/reports.ts'

const budget = (minAvailable) =>
  manifest('policy/v1', 'PodDisruptionBudget', 'web', {
    spec: { minAvailable, selector: { matchLabels: { app: 'web' } } },
  })
const start = forkWith(
  webCluster(),
  pod('bad', { image: 'ngnix' }, { nodeName: 'node-2' }),
  pod('done', script('true'), { restartPolicy: 'Never', nodeName: 'node-2' }),
  pod('lost', {}, { nodeSelector: { disk: 'ssd' } }),
  pod(
    'pair',
    {},
    {
      nodeName: 'node-2',
      containers: [
        { name: 'a', ...SLEEPER },
        { name: 'b', image: 'nginx:1.27' },
      ],
    },
  ),
  15,
)
const WAIT = 'kubectl wait --timeout=2s'
const STATUS = 'kubectl rollout status deployment/web --timeout=15s'

describe('a command that needs a running container', () => {
  testLines(start, [
    ['kubectl logs bad', { type: 'image-not-found', via: expect.arrayContaining(['command-needs-running-pod']) }],
    ['kubectl exec done -- ls', 'command-pod-finished'],
    ['kubectl logs lost', 'no-node-with-label'],
    ['kubectl logs box', NOTHING],
    ['kubectl logs box --previous', 'command-no-previous-container'],
    ['kubectl logs deployment/web -c app', { what: 'container', choices: ['main'] }],
    ['kubectl set image deployment/web web=nginx', { what: 'container', owner: 'deployment/web' }],
    ['kubectl port-forward service/web 8080:81', { what: 'service-port', choices: ['80'] }],
    [
      'kubectl exec box -- curl web',
      {
        type: 'command-program-not-in-image',
        image: 'busybox:1.36',
        substitute: 'wget -qO- URL',
        pod: 'box -n default',
        shows: ['Image: busybox:1.36'],
      },
    ],
    ['kubectl exec box -- bash', { substitute: 'sh' }],
    ['kubectl exec box -- sh -c jq', { program: 'jq', substitute: undefined }],
    ['kubectl exec pair -c a -- curl web', { image: 'busybox:1.36' }],
    ['kubectl exec pair -- curl web', { program: 'curl', image: undefined, shows: [] }],
    ['kubectl exec box -- false', 'unknown'],
    ['kubectl exec box -- sh -c "exit 3"', 'unknown'],
    ['kubectl run t --rm -i --restart=Never --image=busybox -- curl web', { program: 'curl', image: 'busybox' }],
    [
      'kubectl run t --rm -i --restart=Never --image=busybox -- "ls -l"',
      { misuse: 'exec-quoted-command', value: 'ls' },
    ],
    [
      'kubectl run t --rm -i --restart=Never --image=busybx --pod-running-timeout=10s -- ls',
      { misuse: 'run-image-not-pulled' },
    ],
    ['kubectl run t -i --restart=Never --image=busybx --pod-running-timeout=10s -- ls', 'image-not-found'],
    ['kubectl top pods', { type: 'command-no-metrics', state: 'not-installed' }],
  ])
})

testAnswers(start, [
  [
    'a wait for a faulty Pod leads to its cause',
    [],
    `${WAIT} --for=condition=Ready pod/bad`,
    { type: 'image-not-found', via: expect.arrayContaining(['command-wait-failed']) },
  ],
  [
    'a condition that the kind does not have',
    [],
    `${WAIT} --for=condition=Ready deployment/web`,
    { what: 'condition', owner: 'Deployment' },
  ],
  [
    'a known condition may be in lower case',
    [],
    `${WAIT} --for=condition=replicafailure deployment/web`,
    { type: 'command-wait-failed', shows: ['web'] },
  ],
  [
    'a readiness gate may add any condition',
    [pod('gated', {}, { readinessGates: [{ conditionType: 'example.com/warm' }] })],
    `${WAIT} --for=condition=Warm pod/gated`,
    { via: expect.arrayContaining(['command-wait-failed']) },
  ],
  [
    'the conditions of other kinds are not known',
    [],
    `${WAIT} --for=condition=Warm service/web`,
    'command-wait-failed',
  ],
  ['a Pod that has completed never becomes ready', [], `${WAIT} --for=condition=Ready pod/done`, 'observed-completed'],
  [
    'a paused rollout',
    ['kubectl rollout pause deployment/web', 'kubectl set env deployment/web A=b'],
    STATUS,
    'observed-paused',
  ],
  [
    'a rollout that waits for minReadySeconds',
    [patching('deployment/web', { minReadySeconds: 300 }), 'kubectl set env deployment/web A=b'],
    STATUS,
    { misuse: 'min-ready-seconds', value: '300' },
  ],
  [
    'a drain names its obstacles',
    [],
    'kubectl drain node-2',
    { type: 'command-drain-refused', obstacles: ['daemon-set', 'no-controller'] },
  ],
  [
    'a drain that a budget blocks',
    [budget(1), 2],
    'kubectl drain node-1 --ignore-daemonsets --pod-selector app=web --timeout=6s',
    { type: 'budget-allows-no-disruption', via: ['command-eviction-refused'] },
  ],
  [
    'a budget that has been loosened since',
    [budget(1), 2],
    `kubectl drain node-1 --ignore-daemonsets --pod-selector app=web --timeout=6s; ${patching('pdb/web', { minAvailable: 0 })}; sleep 2; false`,
    'command-obstacle-gone',
  ],
  [
    'a container that has restarted since',
    [],
    'kubectl logs pair -c b -p; kubectl exec pair -c b -- nginx -s stop; sleep 15; false',
    'unknown',
  ],
  [
    'the restart of another container does not count',
    ['kubectl exec pair -c b -- nginx -s stop', 15],
    'kubectl logs pair -c a -p',
    { type: 'command-no-previous-container', container: 'a' },
  ],
  [
    'a workload stands for its own Pod',
    [deployment('api', { image: 'ngnix' }), 10],
    'kubectl logs deployment/api',
    { type: 'image-not-found', at: expect.stringContaining('Deployment/api') },
  ],
  [
    'an init container is a choice too',
    [pod('staged', {}, { initContainers: [{ name: 'setup', ...SLEEPER }] }), 5],
    'kubectl logs staged -c other',
    { choices: ['main', 'setup'] },
  ],
  [
    'a paused rollout with a fault leads to the fault',
    [deployment('api', { image: 'ngnix' }), 10, 'kubectl rollout pause deployment/api'],
    `${WAIT} --for=condition=Available deployment/api`,
    'image-not-found',
  ],
  [
    'a suspended Job never completes',
    ['kubectl create job report --image=busybox:1.36 -- sleep 999', patching('job/report', { suspend: true }), 5],
    `${WAIT} --for=condition=Complete job/report`,
    'observed-suspended',
  ],
  [
    'minReadySeconds is not blamed once the Pods are available',
    [patching('deployment/web', { minReadySeconds: 1 }), 5],
    `${WAIT} --for=condition=ReplicaFailure deployment/web`,
    'command-wait-failed',
  ],
  [
    'a wait for the deletion of a Pod that stays',
    [],
    `${WAIT} --for=delete pod/box`,
    { type: 'command-wait-failed', name: 'box' },
  ],
  ['a Pod that has started since', [pod('slow')], 'kubectl exec slow -- ls; sleep 15; false', 'command-obstacle-gone'],
  [
    'a failure in a faulty Pod leads to its fault',
    [pod('unready', { readinessProbe: { tcpSocket: { port: 81 }, periodSeconds: 1 } }), 40],
    'kubectl exec unready -- sh -c "exit 3"',
    { type: 'probe-wrong-port', via: expect.arrayContaining(['command-failed-in-faulty-pod']) },
  ],
])
