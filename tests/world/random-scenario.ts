/** Generates scenarios for property tests: workloads, followed by user actions and faults at random intervals. */
import fc from 'fast-check'
import type { Fact } from '../../engine/cluster/fact.ts'
import { type Millis, seconds } from '../../engine/std/time.ts'

/** A command line, which gets a terminal of its own, or a fault. */
export type Action = string | Fact

export interface Step {
  readonly action: Action
  /** The time until the next step. */
  readonly pause: Millis
}

export const MANIFESTS = {
  'web.yaml': `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: nginx, image: 'nginx:1.27'}]}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
`,
  'probed.yaml': `apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: {mode: first}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: probed}
spec:
  replicas: 2
  selector: {matchLabels: {app: probed}}
  template:
    metadata: {labels: {app: probed}}
    spec:
      initContainers: [{name: init, image: busybox, command: [sleep, '1']}]
      containers:
      - name: nginx
        image: nginx:1.27
        resources: {requests: {cpu: 100m, memory: 64Mi}}
        readinessProbe: {httpGet: {path: /index.html, port: 80}, periodSeconds: 5}
        livenessProbe: {httpGet: {path: /index.html, port: 80}, failureThreshold: 2}
      - name: sidecar
        image: busybox
        command: [sleep, infinity]
        envFrom: [{configMapRef: {name: settings}}]
---
apiVersion: v1
kind: Service
metadata: {name: probed}
spec: {type: LoadBalancer, selector: {app: probed}, ports: [{port: 80}]}
`,
  'db.yaml': `apiVersion: v1
kind: PersistentVolume
metadata: {name: disk-0}
spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /data/0}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: disk-1}
spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /data/1}}
---
apiVersion: v1
kind: Service
metadata: {name: db}
spec: {clusterIP: None, selector: {app: db}, ports: [{port: 6379}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  replicas: 2
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec: {containers: [{name: db, image: 'redis:7', volumeMounts: [{name: data, mountPath: /data}]}]}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`,
  'spread.yaml': `apiVersion: apps/v1
kind: Deployment
metadata: {name: spread}
spec:
  replicas: 3
  selector: {matchLabels: {app: spread}}
  template:
    metadata: {labels: {app: spread}}
    spec:
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
        labelSelector: {matchLabels: {app: spread}}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 50
            podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}
      containers: [{name: nginx, image: 'nginx:1.27', resources: {requests: {cpu: 900m}}}]
`,
  'agent.yaml': `apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent}
spec:
  selector: {matchLabels: {app: agent}}
  template:
    metadata: {labels: {app: agent}}
    spec: {containers: [{name: agent, image: 'nginx:1.27', readinessProbe: {tcpSocket: {port: 80}}}]}
`,
}

/** Each workload: the command that creates it, and commands that act on it. */
const WORKLOADS: Readonly<Record<string, readonly string[]>> = {
  'kubectl apply -f web.yaml': [
    'kubectl set image deployment/web nginx=nginx:1.28 && kubectl rollout status deployment/web --timeout=40s',
    'kubectl set image deployment/web nginx=nginx:no-such-tag; sleep 10; kubectl rollout undo deployment/web',
    'kubectl scale deployment web --replicas=5',
    'kubectl apply --server-side --force-conflicts -f web.yaml',
    'kubectl exec deployment/web -- sh -c "echo hello >> /tmp/file; cat /tmp/file; hostname -i"',
    'kubectl logs deployment/web --timestamps',
    'kubectl label pods -l app=web tier=front --overwrite',
    'kubectl delete pods -l app=web',
    'kubectl delete deployment web --cascade=foreground',
    'kubectl create pdb web --selector=app=web --min-available=2',
    'kubectl run --rm -i --restart=Never client --image=busybox -- wget -qO- -T 2 http://web',
  ],
  'kubectl apply -f probed.yaml': [
    'kubectl exec deployment/probed -c nginx -- rm /usr/share/nginx/html/index.html',
    'kubectl exec deployment/probed -c nginx -- sh -c "kill 1"',
    `kubectl patch configmap settings -p '{"data":{"mode":"second"}}' && kubectl rollout restart deployment/probed`,
    'kubectl describe pods -l app=probed',
  ],
  'kubectl apply -f db.yaml': [
    'kubectl exec db-0 -- sh -c "echo row >> /data/rows; cat /data/rows"',
    'kubectl delete pod db-0',
    'kubectl rollout restart statefulset/db',
    'kubectl scale statefulset db --replicas=1 && kubectl delete pvc data-db-1',
  ],
  'kubectl apply -f spread.yaml': [
    'kubectl scale deployment spread --replicas=13',
    `kubectl create priorityclass high --value=1000; kubectl patch deployment spread -p '{"spec":{"template":{"spec":{"priorityClassName":"high"}}}}'`,
  ],
  'kubectl apply -f agent.yaml': ['kubectl set image daemonset/agent agent=nginx:1.28'],
}

const COMMANDS = [
  'kubectl create job done --image=busybox -- sh -c "sleep 3; echo done"',
  'kubectl create job failing --image=busybox -- false',
  'kubectl create cronjob tick --image=busybox --schedule="* * * * *" -- date',
  'kubectl run crashing --image=busybox -- sh -c "sleep 2; exit 1"',
  'kubectl create quota pods --hard=pods=12',
  'kubectl get pods --watch -o wide',
]

const CLIENTS = [
  'deployment-controller',
  'replicaset-controller',
  'statefulset-controller',
  'endpointslice-controller',
  'kube-scheduler',
]

function actionsOn(nodes: readonly string[]): fc.Arbitrary<Action> {
  const onNode = (node: string): readonly Action[] => [
    `kubectl drain ${node} --ignore-daemonsets --force --timeout=30s; kubectl uncordon ${node}`,
    `kubectl taint node ${node} broken:NoExecute; sleep 10; kubectl taint node ${node} broken-`,
    { type: 'machine/crashed', machine: node },
    { type: 'machine/booted', machine: node },
    { type: 'component/crashed', client: node, restartAfter: seconds(5) },
    { type: 'requests/lost', client: node, count: 2, responseOnly: true },
  ]
  const onClient = (client: string): readonly Action[] => [
    { type: 'component/crashed', client, restartAfter: seconds(3), afterWrites: 1 },
    { type: 'requests/lost', client, count: 2, responseOnly: true },
    { type: 'watch/stalled', client },
    { type: 'watch/dropped', client },
  ]
  return fc.oneof(
    { weight: 5, arbitrary: fc.constantFrom(...Object.values(WORKLOADS).flat(), ...COMMANDS) },
    { weight: 3, arbitrary: fc.constantFrom(...nodes.flatMap(onNode)) },
    { weight: 1, arbitrary: fc.constantFrom<Action>(...CLIENTS.flatMap(onClient), { type: 'faults/healed' }) },
  )
}

/** Short pauses make actions race with each other. Long ones let Pods become idle and nodes become NotReady. */
const PAUSE = fc.constantFrom(0, 20, 700, seconds(5), seconds(20), seconds(60))

const EPILOGUE: readonly Step[] = [
  { action: { type: 'faults/healed' }, pause: seconds(45) },
  { action: 'kubectl get all,pvc,pv,nodes -o wide; kubectl get pods -o yaml; kubectl events', pause: seconds(1) },
]

/** Scenarios for a cluster with these worker nodes. */
export function scenarios(nodes: readonly string[]): fc.Arbitrary<readonly Step[]> {
  const creations = fc.shuffledSubarray(Object.keys(WORKLOADS), { minLength: 3 })
  const steps = fc.array(fc.record({ action: actionsOn(nodes), pause: PAUSE }), { maxLength: 14, size: 'max' })
  return fc
    .tuple(creations, PAUSE, steps)
    .map(([lines, pause, rest]) => [{ action: lines.join('; '), pause }, ...rest, ...EPILOGUE])
}
