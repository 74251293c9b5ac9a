/** Small Checks for the tests of stories and of their causes. */

export function web({ replicas = 1, spec = {}, pod = {}, container = {} } = {}) {
  const labels = { app: 'web' }
  const containers = [{ name: 'web', image: 'registry.example/web:1', ports: [{ containerPort: 80 }], ...container }]
  const template = { metadata: { labels }, spec: { containers, ...pod } }
  return [
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'web' },
      spec: { replicas, selector: { matchLabels: labels }, template, ...spec },
    },
    { apiVersion: 'v1', kind: 'Service', metadata: { name: 'web' }, spec: { selector: labels, ports: [{ port: 80 }] } },
  ]
}

const EDITOR = {
  apiVersion: 'rbac.authorization.k8s.io/v1',
  kind: 'RoleBinding',
  metadata: { name: 'editor' },
  roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'edit' },
  subjects: [{ kind: 'User', name: 'intern' }],
}
const QUOTA = { apiVersion: 'v1', kind: 'ResourceQuota', metadata: { name: 'small' }, spec: { hard: { pods: '1' } } }
export const PROBED = { readinessProbe: { httpGet: { port: 80 } } }
export const SLOW = [{ match: 'registry.example/web*', startup: '20s' }]
export const ONE_READY = [{ always: "pods.labelled('app=web').ready().size() >= 1" }]
const ANSWERS = [{ always: "answers('web:80')" }]
const RESTART = [{ run: 'kubectl rollout restart deploy/web' }]
export const PLAN = { seed: 1, faults: [] }

export const fault = (kind: string, target = 'app=web', duration?: string) => ({ fault: kind, target, duration })

export function sourceOf(spec: object, objects: readonly object[]) {
  const check = {
    apiVersion: 'kubefold/v1',
    kind: 'Check',
    metadata: { name: 'a' },
    spec: { cluster: 'two-nodes', ...spec },
  }
  return {
    path: 'check.yaml',
    files: { 'check.yaml': [check, ...objects].map((one) => JSON.stringify(one)).join('\n---\n') },
  }
}

const CHECKS: readonly (readonly [name: string, spec: object, objects: readonly object[]])[] = [
  [
    'drain-and-crash',
    { steps: [fault('NodeDrain', 'node-2'), fault('NodeCrash', 'node-1', '1s')], expect: ONE_READY },
    web({ replicas: 2 }),
  ],
  [
    'two-drains',
    { images: SLOW, steps: [fault('NodeDrain', 'node-1', '5s'), fault('NodeDrain', 'node-2')], expect: ONE_READY },
    web({ replicas: 2, container: PROBED }),
  ],
  ['recreate', { steps: RESTART, expect: ANSWERS }, web({ replicas: 2, spec: { strategy: { type: 'Recreate' } } })],
  ['no-readiness-probe', { images: SLOW, expect: ANSWERS }, web()],
  ['quota', { steps: RESTART, expect: [{ eventually: 'rolledOut()' }] }, [...web(), QUOTA]],
  [
    'hang',
    {
      steps: [fault('ContainerHang', 'app=web', '2m')],
      expect: [{ stable: "answers('http://web/')", after: 'deployed', within: '1m' }],
    },
    web({ container: PROBED }),
  ],
  [
    'restart-count',
    {
      steps: [fault('ContainerCrash')],
      expect: [{ never: 'pods.exists(p, p.status.containerStatuses.exists(c, c.restartCount > 0))' }],
    },
    web(),
  ],
  [
    'lost-data',
    { steps: [fault('ContainerCrash')], expect: [{ never: "lostData('deployment/web', 'web', '/data')" }] },
    web(),
  ],
  ['open-connection', { expect: [{ never: "reaches('app!=web', 'web:80')" }] }, web()],
  [
    'not-refused',
    { steps: [{ run: 'kubectl delete deploy web --as intern', refused: 'cannot delete' }] },
    [...web(), EDITOR],
  ],
  ['static-rule', { expect: [{ forEach: 'deployments', always: 'object.spec.replicas >= 2' }] }, web()],
  ['held', { steps: [fault('PodDeletion')], expect: ONE_READY }, web({ replicas: 2 })],
]

export const STORIES = CHECKS.map(([name, spec, objects]) => ({ name, source: sourceOf(spec, objects) }))
