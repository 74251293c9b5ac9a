/** Example manifests in a preset's home directory: a Pod, a Deployment with a Service, and the three-tier guestbook. */
import { withTextFile } from '../../images/file-tree.ts'
import { deleteSorted, getSorted } from '../../std/sorted.ts'
import { HOME } from '../terminal/terminal.ts'
import { terminalOf, type World, withTerminal } from '../world.ts'

const HELLO = `apiVersion: v1
kind: Pod
metadata:
  name: hello
  labels:
    app: hello
spec:
  containers:
  - name: web
    image: nginx:1.27
    ports:
    - containerPort: 80
`

const WEB = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 3
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
      - name: nginx
        image: nginx:1.27
        ports:
        - containerPort: 80
        readinessProbe:
          httpGet:
            path: /
            port: 80
          periodSeconds: 5
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector:
    app: web
  ports:
  - port: 80
`

interface Tier {
  readonly name: string
  readonly labels: Readonly<Record<string, string>>
  readonly replicas: number
  readonly image: string
  readonly port: number
}

const labelLines = (labels: Tier['labels'], indent: string): string =>
  Object.entries(labels)
    .map(([key, value]) => `${indent}${key}: ${value}\n`)
    .join('')

/** A Deployment and its Service. */
const tierManifest = ({ name, labels, replicas, image, port }: Tier): string => `apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${name}
spec:
  replicas: ${replicas}
  selector:
    matchLabels:
${labelLines(labels, '      ')}  template:
    metadata:
      labels:
${labelLines(labels, '        ')}    spec:
      containers:
      - name: main
        image: ${image}
        resources:
          requests:
            cpu: 100m
            memory: 100Mi
        ports:
        - containerPort: ${port}
---
apiVersion: v1
kind: Service
metadata:
  name: ${name}
spec:
  selector:
${labelLines(labels, '    ')}  ports:
  - port: ${port}
`

const GUESTBOOK = [
  tierManifest({
    name: 'redis-leader',
    labels: { app: 'redis', role: 'leader' },
    replicas: 1,
    image: 'registry.k8s.io/redis:e2e',
    port: 6379,
  }),
  tierManifest({
    name: 'redis-follower',
    labels: { app: 'redis', role: 'follower' },
    replicas: 2,
    image: 'us-docker.pkg.dev/google-samples/containers/gke/gb-redis-follower:v2',
    port: 6379,
  }),
  tierManifest({
    name: 'frontend',
    labels: { app: 'guestbook', tier: 'frontend' },
    replicas: 3,
    image: 'us-docker.pkg.dev/google-samples/containers/gke/gb-frontend:v5',
    port: 80,
  }),
].join('---\n')

export const SAMPLES: Readonly<Record<string, string>> = {
  'guestbook.yaml': GUESTBOOK,
  'hello.yaml': HELLO,
  'web.yaml': WEB,
}

/** Removes the samples from the home directory. A file with other contents stays. */
export function withoutSamples(world: World): World {
  const terminal = terminalOf(world, 'main')
  const files = Object.entries(SAMPLES)
    .filter(([name, text]) => getSorted(terminal.files, `${HOME}/${name}`)?.text === text)
    .reduce((rest, [name]) => deleteSorted(rest, `${HOME}/${name}`), terminal.files)
  return withTerminal(world, 'main', { ...terminal, files })
}

/** Adds the samples to the home directory. A file that already has one of their names stays. */
export function withSamples(world: World): World {
  const terminal = terminalOf(world, 'main')
  const files = Object.entries(SAMPLES)
    .map(([name, text]) => [`${HOME}/${name}`, text] as const)
    .filter(([path]) => !getSorted(terminal.files, path))
    .reduce(withTextFile, terminal.files)
  return withTerminal(world, 'main', { ...terminal, files })
}
