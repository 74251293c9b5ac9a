import { expect, test } from 'vitest'
import { cluster } from '#engine/index.ts'
import { layoutOf } from '../../../shared/drawing/layout.ts'
import { isArea, itemsOf, shapeOfItem } from '../../../shared/drawing/model.ts'
import { backendsText } from '../../ui/cluster/backend-text.ts'
import { graphOf, withoutHealthySystem } from './graph.ts'
import { drawnPods } from './model.ts'
import { MAP_STRINGS, symptomText } from './strings.ts'
import { TOPICS } from './topics.ts'
import { mapContextOf } from './view/context.ts'
import { fittedDrawing } from './view/fit.ts'
import { podBox } from './view/pods.ts'
import { placesOfPods } from './view/rows.ts'
import { mainSuspect } from './view/suspect.ts'
import { mapConnectionsOf } from './worker/connections.ts'
import { mapObjectsOf } from './worker/objects.ts'

const service = (name, flags = '') => `kubectl create service clusterip ${name} --tcp=80 ${flags}`
const served = (name, flags = '--image=nginx') =>
  `kubectl create deployment ${name} ${flags} && kubectl expose deployment ${name} --port=80`
const ingress = (name, ...backends) =>
  `kubectl create ingress ${name} ${backends.map((backend, at) => `--rule=${name}.example/${at}=${backend}`).join(' ')}`
const applied = (object) => `echo '${JSON.stringify(object)}' | kubectl apply -f -`
const CLIENT = `kubectl run client --image=busybox -- sh -c 'while true; do wget -T 2 -qO- http://web; sleep 10; done'`

function after(lines, options = {}) {
  const it = cluster({ nodes: 2, ...options })
  for (const line of lines) expect(it.run(line).code, line).toBe(0)
  it.advance('40s')
  return it
}

const graphIn = (it, topic?) =>
  graphOf(withoutHealthySystem(mapObjectsOf(it.world(), topic)), mapConnectionsOf(it.world(), topic), MAP_STRINGS.en)

const problemsIn = (it) =>
  graphIn(it).cards.flatMap(({ kind, name, problems }) => problems.map((problem) => `${kind} ${name}: ${problem}`))

const nameOf = (id) => id.split(/[ /]/).at(-1)
const wiresIn = (it, topic?) =>
  graphIn(it, topic).wires.map(({ from, to, state }) => `${nameOf(from)} ${state} ${nameOf(to)}`)
const cardIn = (it, kind, name) => graphIn(it).cards.find((card) => card.kind === kind && card.name === name)

const contextIn = (it, topic?, inputs = {}) =>
  mapContextOf({
    objects: mapObjectsOf(it.world(), topic),
    connections: mapConnectionsOf(it.world(), topic),
    strings: MAP_STRINGS.en,
    offersHelp: true,
    ...inputs,
  })
const drawingIn = (it, topic?, { view = 'applications', ...inputs } = {}) =>
  fittedDrawing(contextIn(it, topic, inputs), view, { width: 1200, height: 800 }).drawing
const rowsIn = (it, topic?) =>
  drawingIn(it, topic)
    .rows.map((row) => row.map(({ name }) => name).join(', '))
    .filter(Boolean)
const linksOf = ({ links }) => links.map(({ from, to, type }) => `${nameOf(from)} ${type} ${nameOf(to)}`)
const linesOf = (drawing) => itemsOf(drawing).flatMap(({ lines = [] }) => lines.map(({ text }) => text))
const faultsOf = (drawing) => itemsOf(drawing).flatMap(({ tone, name }) => (tone === 'bad' ? name : []))

test('a healthy application has wires and no symptom, also while it starts', () => {
  const it = cluster({ nodes: 2 })
  it.run(`${served('web')}; ${ingress('shop', 'web:80')}`)
  for (let second = 0; second < 20; second++) {
    expect(problemsIn(it)).toEqual([])
    it.advance('1s')
  }
  expect(wiresIn(it)).toEqual(['shop ready web', 'web ready web'])
})

test.each([
  [[served('web', '--image=ngnix')], ['Service web: no ready Pods', /^Deployment web: 1 Pod: \w*ImagePull/]],
  [[served('web'), 'kubectl set selector service web app=wbe'], ['Service web: selects no Pods']],
  [
    ['kubectl create deployment web --image=nginx', 'kubectl expose deployment web --port=80 --target-port=81'],
    ['Service web: web refuses port 81'],
  ],
  [
    ['kubectl cordon node-1 node-2', 'kubectl create deployment web --image=nginx --replicas=2'],
    ['Deployment web: 2 Pods: Pending, no node fits'],
  ],
  [
    ['kubectl create quota none --hard=pods=0', 'kubectl create deployment web --image=nginx'],
    ['Deployment web: The API server refuses to create its Pods'],
  ],
  [[served('web'), 'kubectl scale deployment web --replicas=0'], []],
  [['kubectl create job once --image=busybox -- true'], []],
])('after %j, the map shows %j', (lines, expected) => {
  const matchers = expected.map((text) => (typeof text === 'string' ? text : expect.stringMatching(text)))
  expect(problemsIn(after(lines))).toEqual(matchers)
})

test.each([
  ['a headless Service without ports', 'db', []],
  ['the address of a Pod', '$(kubectl get pod db -o jsonpath={.status.podIP})', []],
  ['a wrong port', 'db:3307', ['Pod web: To db:3307: connection refused']],
  ['a wrong name', 'dbb', [expect.stringContaining('name not found')]],
])('a guessed port causes no fault, and hides none: %s', (_name, host, expected) => {
  const it = after([
    'kubectl run db --image=mysql:8.4 -l app=db --env=MYSQL_ROOT_PASSWORD=tea --env=MYSQL_DATABASE=wordpress',
    'kubectl create service clusterip db --clusterip=None; sleep 60',
    `kubectl run web --image=wordpress:6.8 --env=WORDPRESS_DB_USER=root --env=WORDPRESS_DB_PASSWORD=tea --env=WORDPRESS_DB_HOST=${host}`,
  ])
  expect(problemsIn(it)).toEqual(expected)
})

test('a NetworkPolicy breaks the wire of a call, and the caller stands before the Service', () => {
  const it = after([served('web'), CLIENT], { addOns: ['kube-network-policies'] })
  expect(wiresIn(it)).toContain('client ready web')
  expect(problemsIn(it)).toEqual([])
  const spec = { podSelector: {}, policyTypes: ['Ingress'] }
  it.run(applied({ apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'deny' }, spec }))
  it.advance('5s')
  expect(linksOf(drawingIn(it))).toContain('client blocked web')
  expect(problemsIn(it)).toEqual(['Pod client: To web:80: blocked by a NetworkPolicy'])
  expect(rowsIn(it)).toEqual(['Service web', 'client, web'])
})

test('a rollout separates old and new Pods, and keeps the order and the colours', () => {
  const it = after([served('web', '--image=nginx:1.27 --replicas=2'), served('api'), ingress('shop', 'web:80')])
  expect(rowsIn(it)).toEqual(['shop', 'Service web, Service api', 'web, api'])
  const colours = contextIn(it).colours
  it.run('kubectl set image deployment/web nginx=nginx:nope; kubectl create deployment aaa --image=nginx')
  it.advance('20s')
  const { groups } = cardIn(it, 'Deployment', 'web').workload
  expect(groups.map(({ age, image, pods }) => `${age} ${image} ${pods.length}`)).toEqual([
    'old nginx:1.27 2',
    'new nginx:nope 1',
  ])
  expect(rowsIn(it)).toEqual(['shop', 'Service web, Service api', 'web, api, aaa'])
  const sets = itemsOf(drawingIn(it, 'images')).filter(({ id }) => id.startsWith('replicasets.apps default/web'))
  expect(sets.map(({ boxes, lines }) => `${boxes.length} ${lines[0].text}`)).toEqual(['2 nginx:1.27', '1 nginx:nope'])
  const later = contextIn(it).colours
  // The Deployment takes the colour of its new version, which no other workload has.
  const newColour = later.get(`pods ${groups[1].pods[0].key}`)
  expect(Object.fromEntries(later)).toMatchObject({
    ...Object.fromEntries(colours),
    'deployments.apps default/web': newColour,
  })
  expect(new Set(later.values()).size).toBe(4)
})

test('a Service that reaches one Pod of a workload names it, and leads only to that Pod', () => {
  const it = after(['kubectl create deployment web --image=nginx --replicas=2', service('one')])
  const [{ metadata }] = it.list('pods', { namespace: 'default' })
  it.run(`kubectl label pod ${metadata.name} role=primary; kubectl set selector service one role=primary`)
  it.advance('2s')
  expect(cardIn(it, 'Service', 'one').reaches).toBe(metadata.name)
  expect(linksOf(drawingIn(it))).toEqual([`one open ${metadata.name}`])
})

test('requests flow only along the wires that carry traffic', () => {
  const it = after([served('web'), served('idle')])
  it.run('traffic http://web 50/s')
  it.advance('5s')
  expect(graphIn(it).wires.flatMap(({ from, isFlowing }) => (isFlowing ? nameOf(from) : []))).toEqual(['web'])
})

test('a missing Service gets a card, and it and a missing port break their wires and are named', () => {
  const it = after([service('web'), `${ingress('shop', 'web:80', 'web:81')} --default-backend=wbe:80`])
  expect(cardIn(it, 'Service', 'wbe').service).toBeUndefined()
  expect(wiresIn(it).toSorted()).toEqual(['shop failing wbe', 'shop failing web'])
  expect(cardIn(it, 'Ingress', 'shop').problems.toSorted()).toEqual(['wbe does not exist', 'web has no such port'])
})

test('a hidden Service, an ExternalName without ports and a backend in an annotation are not broken', () => {
  const external = 'kubectl create service externalname cdn --external-name=cdn.example'
  const it = after([external, ingress('shop', 'kubernetes:443', 'cdn:80', 'redirect:use-annotation')])
  expect(wiresIn(it)).toEqual(['shop ready cdn'])
  expect(backendsText(cardIn(it, 'Ingress', 'shop').route, MAP_STRINGS.en)).toBe('kubernetes, cdn')
})

test('an HTTPRoute needs a ReferenceGrant for a Service in another namespace', () => {
  const backendRefs = [
    { name: 'web', port: 80 },
    { name: 'pay', namespace: 'payments', port: 80 },
  ]
  const route = { apiVersion: 'gateway.networking.k8s.io/v1', kind: 'HTTPRoute', metadata: { name: 'shop' } }
  const lines = ['kubectl create namespace payments', service('web'), service('pay', '-n payments')]
  const it = after([...lines, applied({ ...route, spec: { rules: [{ backendRefs }] } })], { addOns: ['gateway-api'] })
  expect(wiresIn(it)).toEqual(['shop ready web', 'shop failing pay'])
  const text = backendsText(cardIn(it, 'HTTPRoute', 'shop').route, MAP_STRINGS.en)
  expect(text).toBe('web, payments/pay (needs a ReferenceGrant)')
})

function tagsIn(it, topic, id) {
  const tags = mapObjectsOf(it.world(), topic).details.tags[id] ?? []
  return tags.map(({ field, value, isLink }) => `${field} ${value}${isLink ? ' (link)' : ''}`.trim())
}

test('a workload has the labels that its Pods share, and those that a selector matches are marked', () => {
  const it = after([served('web', '--image=nginx --replicas=2')])
  const { name } = it.list('pods', { namespace: 'default' })[0].metadata
  it.run(`kubectl label pod ${name} role=primary`)
  expect(tagsIn(it, 'labels', 'services default/web')).toEqual(['selector app=web (link)'])
  expect(tagsIn(it, 'labels', 'deployments.apps default/web')).toEqual(['app=web (link)'])
  expect(tagsIn(it, 'labels', `pods default/${name}`)).toEqual(['app=web (link)', 'role=primary'])
  it.run('kubectl set selector service web app=wbe; kubectl scale deployment web --replicas=0')
  it.advance('40s')
  expect(tagsIn(it, 'labels', 'deployments.apps default/web')).toEqual(['app=web'])
})

test('each topic shows its fields, without what Kubernetes adds to every object', () => {
  const it = after([
    'kubectl taint node node-1 tea=only:NoSchedule && kubectl label node node-1 disk=ssd',
    'kubectl create configmap menu && kubectl create pdb most --selector=app=web --min-available=1',
    ingress('shop', 'web:80'),
    podWith({
      tolerations: [{ key: 'tea', operator: 'Exists' }],
      securityContext: { runAsUser: 7 },
      volumes: [{ name: 'menu', configMap: { name: 'menu' } }],
      containers: nginx({
        ...lateReadiness(80),
        resources: { requests: { cpu: '100m' } },
        securityContext: { runAsUser: 0 },
        volumeMounts: [{ name: 'menu', mountPath: '/menu' }],
      }),
    }),
  ])
  const expected = {
    accounts: ['ServiceAccount default'],
    addresses: [it.list('pods', { namespace: 'default' })[0].status.podIP],
    configuration: ['volumes menu'],
    containers: ['container web', 'restartPolicy Always'],
    images: ['nginx'],
    priority: ['priority 0', 'PDB most (link)'],
    probes: ['readiness TCP :80'],
    resources: ['requests cpu=100m'],
    scheduling: ['toleration tea (link)'],
    security: ['runAsUser 0'],
    volumes: ['configMap /menu'],
  }
  for (const [topic, tags] of Object.entries(expected)) expect(tagsIn(it, topic, 'pods default/web')).toEqual(tags)
  expect(tagsIn(it, 'scheduling', 'nodes node-1')).toEqual(['disk=ssd', 'taint tea=only:NoSchedule (link)'])
  expect(tagsIn(it, 'routes', 'ingresses.networking.k8s.io default/shop')).toEqual(['/0 → web'])
})

test('a symptom is a sentence with or without a host, and has the punctuation of its language', () => {
  expect(symptomText({ type: 'logConnection', detail: 'db' }, MAP_STRINGS.en)).toBe('Log: the connection to db fails')
  expect(symptomText({ type: 'logConnection' }, MAP_STRINGS.en)).toBe('Log: the connection to a server fails')
  expect(symptomText({ type: 'status', detail: 'Error', count: 2 }, MAP_STRINGS['zh-cn'])).toBe('2 个 Pod：Error')
})

const podWith = (spec) =>
  applied({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web', labels: { app: 'web' } }, spec })
const nginx = (probes = {}) => [{ name: 'web', image: 'nginx', ...probes }]
const MOUNTS_MENU = nginx({ volumeMounts: [{ name: 'menu', mountPath: '/menu' }] })
const shell = (name, script) => ({ name, image: 'busybox', command: ['sh', '-c', script] })
const lateReadiness = (port) => ({ readinessProbe: { tcpSocket: { port }, initialDelaySeconds: 30 } })
const slowStart = { command: ['sh', '-c', 'sleep 35; nginx -g "daemon off;"'] }
const startupProbe = { tcpSocket: { port: 80 }, periodSeconds: 5, failureThreshold: 12 }

test.each([
  ['a late readiness probe', { containers: nginx(lateReadiness(80)) }],
  ['a startup probe', { containers: nginx({ ...slowStart, startupProbe }) }],
  ['a slow init container', { initContainers: [shell('init', 'sleep 25')], containers: nginx() }],
  ['a completed container', { restartPolicy: 'Never', containers: [shell('a', 'true'), shell('b', 'sleep 999')] }],
])('a healthy Pod with %s never has a symptom', (_what, spec) => {
  const it = cluster({ nodes: 1 })
  expect(it.run(`${podWith(spec)} && ${service('web')}`).code).toBe(0)
  for (let second = 0; second < 70; second += 2) {
    expect(problemsIn(it), `after ${second} s`).toEqual([])
    it.advance('2s')
  }
})

test.each([
  [{ containers: nginx(lateReadiness(81)) }, 'not ready, the readiness probe fails'],
  [
    { initContainers: [shell('init', 'sleep 999')], containers: nginx() },
    'an init container has not finished (Init:0/1)',
  ],
])('a Pod that stays unready has a symptom once its time is over', (spec, text) => {
  const it = after([podWith(spec), service('web')])
  it.advance('40s')
  expect(problemsIn(it)).toContain(`Pod web: ${text}`)
})

test('a very large group is cut, but keeps its order and its Pods with a symptom', () => {
  const pods = Array.from({ length: 1000 }, (_, at) => ({ name: at, symptom: at === 900 ? {} : undefined }))
  expect(drawnPods(pods.slice(0, 150))).toHaveLength(150)
  expect(drawnPods(pods)).toEqual([...pods.slice(0, 149), pods[900]])
})

test('a broken workload of the system appears, unless help is withheld', () => {
  const objects = mapObjectsOf(after(['kubectl create deployment agent --image=ngnix -n kube-system']).world())
  expect(withoutHealthySystem(objects).workloads.map(({ name }) => name)).toEqual(['agent'])
  expect(withoutHealthySystem(objects, false).workloads).toEqual([])
})

test.each(['applications', 'nodes'])(
  'the view of %s marks failing nodes and components, but no cordoned node',
  (view) => {
    const it = after([served('web'), 'kubectl cordon node-1'])
    const objects = mapObjectsOf(it.world())
    const faultsWith = (changes, offersHelp = true) =>
      faultsOf(drawingIn(it, undefined, { view, offersHelp, objects: { ...objects, ...changes } }))
    expect(faultsWith({})).toEqual([])
    expect(faultsWith({ failingComponents: ['kube-apiserver'] })).toEqual(['API server'])
    expect(faultsWith({ failingComponents: ['kube-apiserver'] }, false)).toEqual([])
    expect(faultsWith({ nodes: [{ name: 'node-2', problems: ['DiskPressure'] }] })).toEqual(['node-2'])
  },
)

test.each(['Namespaced', 'Cluster'])('a workload leads to the %s custom resource that owns it', (scope) => {
  const versions = [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }]
  const spec = { group: 'tea.example', scope, names: { kind: 'Website', plural: 'websites' }, versions }
  const metadata = { name: 'websites.tea.example' }
  const it = after([
    served('web'),
    applied({ apiVersion: 'apiextensions.k8s.io/v1', kind: 'CustomResourceDefinition', metadata, spec }),
  ])
  const type = { apiVersion: 'tea.example/v1', kind: 'Website' }
  const uid = it.run(`${applied({ ...type, metadata: { name: 'matcha' } })} -o jsonpath={.metadata.uid}`).out
  const patch = { metadata: { ownerReferences: [{ ...type, name: 'matcha', uid }] } }
  it.run(`kubectl patch deployment web -p '${JSON.stringify(patch)}'`)
  expect(linesOf(drawingIn(it))).toContain('Owned by Website matcha')
  expect(wiresIn(it, 'custom')).toEqual(['web ready web', 'websites.tea.example ready matcha', 'matcha ready web'])
})

test.each([
  ['configuration', 'configmap', { volumes: [{ name: 'menu', configMap: { name: 'menu' } }], containers: MOUNTS_MENU }],
  ['configuration', 'secret generic', { containers: nginx({ envFrom: [{ secretRef: { name: 'menu' } }] }) }],
  ['accounts', 'serviceaccount', { serviceAccountName: 'menu' }],
])('the topic %s marks a missing %s, unless help is withheld', (topic, kind, spec) => {
  const it = after([`kubectl create ${kind} menu`, podWith({ containers: nginx(), ...spec })])
  const text = (offersHelp) =>
    JSON.stringify(itemsOf(drawingIn(it, topic, { offersHelp })).find(({ name }) => name === 'menu'))
  expect(text(true)).not.toContain('does not exist')
  it.run(`kubectl delete ${kind.split(' ')[0]} menu`)
  expect(text(true)).toContain('does not exist')
  expect(text(false)).not.toContain('does not exist')
})

test('an optional ConfigMap that is absent is not marked', () => {
  const volumes = [{ name: 'menu', configMap: { name: 'menu', optional: true } }]
  const { details } = mapObjectsOf(after([podWith({ containers: MOUNTS_MENU, volumes })]).world(), 'configuration')
  expect(details).toMatchObject({ objects: [], references: [] })
})

test('a topic wires its objects to what they act on, and leaves out those of the system', () => {
  const storage = { storageClassName: 'manual', accessModes: ['ReadWriteOnce'] }
  const object = (kind, name, spec, apiVersion = 'v1') => applied({ apiVersion, kind, metadata: { name }, spec })
  const env = [{ name: 'KEY', valueFrom: { secretKeyRef: { name: 'login', key: 'pasword' } } }]
  const it = after([
    'kubectl create serviceaccount robot && kubectl create secret generic login --from-literal=password=oolong',
    'kubectl create rolebinding readers --clusterrole=view --user=jane --serviceaccount=default:robot',
    'kubectl create quota few --hard=pods=4',
    object('PersistentVolume', 'disk', { ...storage, capacity: { storage: '1Gi' }, hostPath: { path: '/d' } }),
    object('PersistentVolumeClaim', 'data', { ...storage, resources: { requests: { storage: '1Gi' } } }),
    object('NetworkPolicy', 'deny', { podSelector: { matchLabels: { app: 'web' } } }, 'networking.k8s.io/v1'),
    podWith({
      serviceAccountName: 'robot',
      containers: nginx({ env }),
      volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }],
    }),
  ])
  expect(wiresIn(it, 'accounts')).toEqual([
    'readers ready view',
    'robot ready readers',
    'jane ready readers',
    'web ready robot',
  ])
  expect(wiresIn(it, 'volumes')).toEqual(['data ready disk', 'web ready data'])
  expect(wiresIn(it, 'security')).toEqual(['deny ready web'])
  expect(wiresIn(it, 'policies')).toEqual([])
  expect(wiresIn(it, 'configuration')).toEqual(['web failing login'])
  expect(tagsIn(it, 'configuration', 'secrets default/login')).toEqual(['password •••'])
  expect(tagsIn(it, 'resources', 'resourcequotas default/few')).toEqual(['pods 1 / 4'])
  expect(contextIn(it, 'volumes').namespaces).toEqual(['default'])
})

test("a node's meters add up the requests of its Pods that have not ended", () => {
  const it = after([], { nodes: 1 })
  const meters = () => mapObjectsOf(it.world(), 'resources').details.tags['nodes node-1']
  const idle = meters()
  const resources = { requests: { cpu: '500m', memory: '1Gi' } }
  it.run(podWith({ restartPolicy: 'Never', containers: [{ ...shell('work', 'sleep 20'), resources }] }))
  it.advance('10s')
  const described = it.run('kubectl describe node node-1').out
  const percentOf = (resource) => Number(new RegExp(`^ +${resource} +\\S+ \\((\\d+)%`, 'm').exec(described)[1])
  const [cpu, memory] = meters()
  expect(cpu.value).toBe(`${Number.parseInt(idle[0].value, 10) + 500}m / 2`)
  expect(cpu.share).toBeCloseTo(percentOf('cpu') / 100, 1)
  expect(memory.share).toBeCloseTo(percentOf('memory') / 100, 1)
  it.advance('40s')
  expect(meters()).toEqual(idle)
})

test('the components of a node are read from its machine, also while the API server is down', () => {
  const it = cluster({ nodes: 0, controlPlanes: 1 })
  const { name } = it.list('nodes')[0].metadata
  const components = (state) =>
    mapObjectsOf(it.world(), 'components').details.tags[`nodes ${name}`].flatMap(({ field, health }) =>
      health === state ? field : [],
    )
  expect(components('ready')).toEqual(
    expect.arrayContaining(['etcd', 'kube-apiserver', 'kube-scheduler', 'kube-controller-manager', 'kube-proxy']),
  )
  expect(components('failing')).toEqual([])
  expect(it.run(`ssh ${name} sudo mv /etc/kubernetes/manifests/kube-apiserver.yaml /tmp`).code).toBe(0)
  it.advance('40s')
  expect(components('failing')).toContain('kube-apiserver')
  expect(components('ready')).toContain('etcd')
})

test('the wire from a Gateway fails only if all listeners that a route names refuse it', () => {
  const object = (kind, name, spec) =>
    applied({ apiVersion: 'gateway.networking.k8s.io/v1', kind, metadata: { name }, spec })
  const route = (name, ...listeners) =>
    object('HTTPRoute', name, { parentRefs: listeners.map((sectionName) => ({ name: 'public', sectionName })) })
  const listeners = [{ name: 'http', protocol: 'HTTP', port: 80 }]
  const gateway = object('Gateway', 'public', { gatewayClassName: 'generic', listeners })
  const it = after([gateway, route('both', 'htp', 'http'), route('typo', 'htp')], {
    addOns: ['gateway-api', 'gateway-controller'],
  })
  // The Gateway also owns the Deployment of its proxy.
  expect(wiresIn(it, 'routes').filter((wire) => wire.startsWith('public '))).toEqual([
    'public failing typo',
    'public ready public-generic',
    'public ready both',
  ])
})

test('no topic sends the value of a Secret to the page', () => {
  const it = after([
    applied({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'login' }, stringData: { password: 'oolong' } }),
    podWith({ containers: nginx({ envFrom: [{ secretRef: { name: 'login' } }] }) }),
  ])
  for (const topic of TOPICS)
    expect(JSON.stringify(mapObjectsOf(it.world(), topic).details), topic).not.toMatch(
      new RegExp(`oolong|${btoa('oolong')}`),
    )
})

test('a container that keeps completing is not called running', () => {
  const it = after([podWith({ containers: [shell('once', 'true')] })])
  expect(problemsIn(it)).toEqual(['Pod web: the container exits and is restarted'])
})

test('a name that is not found has no guessed port', () => {
  const it = after(['kubectl run client --image=wordpress:6.8 --env=WORDPRESS_DB_HOST=db'])
  expect(problemsIn(it)).toEqual(['Pod client: To db: name not found'])
})

test('a Pod with a symptom is not labelled as Ready', () => {
  const context = contextIn(after([podWith({ containers: nginx() })]))
  const [pod] = context.workloads[0].groups[0].pods
  const status = (symptom, offersHelp = true) => podBox({ ...context, offersHelp }, { ...pod, symptom }).status
  expect(status(undefined)).toBe('Ready')
  expect(status({ type: 'nodeLost' })).toBe('Not ready')
  expect(status({ type: 'readinessFails' })).toBe('Not ready')
  expect(status({ type: 'nodeLost' }, false)).toBe(MAP_STRINGS.en.unhealthy)
})

test('the topic of policies shows which workloads can reach a Service, once a plugin enforces them', () => {
  const spec = {
    podSelector: { matchLabels: { app: 'db' } },
    ingress: [{ from: [{ podSelector: { matchLabels: { run: 'backup' } } }] }],
  }
  const policy = applied({ apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'db' }, spec })
  const lines = [served('db'), 'kubectl run backup --image=nginx', 'kubectl run blog --image=nginx', policy]
  expect(wiresIn(after(lines), 'policies')).toEqual(['db ready db', 'backup ready db', 'blog ready db'])
  const it = after(lines, { addOns: ['kube-network-policies'] })
  expect(wiresIn(it, 'policies')).toEqual(['db ready db', 'backup ready db', 'blog blocked db'])
  expect(wiresIn(it)).toEqual(['db ready db'])
  const { cards } = graphIn(it, 'policies')
  expect(cards.flatMap(({ problems }) => problems)).toEqual([])
  expect(linesOf(drawingIn(it, 'policies')).join()).toMatch(/Allowed from.*backup.*Blocked from.*blog/)
  expect(mapObjectsOf(it.world(), 'policies').details.tags['deployments.apps default/db']).toEqual([
    { field: '', value: 'app=db', isLink: true },
  ])
})

test('machines are drawn before they join, and a control plane that does not exist has not failed', () => {
  const it = cluster({ nodes: 1, bare: true })
  const before = mapObjectsOf(it.world())
  expect(before.unjoined.map(({ name }) => name)).toEqual(['cp-1', 'node-1'])
  expect(faultsOf(drawingIn(it))).toEqual([])
  expect(it.run('ssh cp-1 kubeadm init').code).toBe(0)
  expect(mapObjectsOf(it.world())).toMatchObject({ isUninitialized: false, unjoined: [{ name: 'node-1' }] })
})

test('a node shows the access settings of its running kubelet, and no deprecated label', () => {
  const it = after([
    'kubectl label node node-1 failure-domain.beta.kubernetes.io/zone=a disk=ssd',
    `ssh node-1 "echo 'readOnlyPort: 10255' >> /var/lib/kubelet/config.yaml"`,
  ])
  const tags = (topic) => mapObjectsOf(it.world(), topic).details.tags['nodes node-1']
  expect(tags('labels').map(({ value }) => value)).toEqual(['disk=ssd'])
  expect(tags('security').map(({ value }) => value)).toEqual(['10250', 'false', 'Webhook', '0'])
  it.run('ssh node-1 systemctl restart kubelet; sleep 5')
  expect(tags('security').filter(({ isWarning }) => isWarning)).toMatchObject([
    { field: 'readOnlyPort', value: '10255' },
  ])
})

test('a binding to the user name of a ServiceAccount is wired to that account', () => {
  const it = after([
    'kubectl create serviceaccount robot',
    'kubectl create rolebinding readers --clusterrole=view --user=system:serviceaccount:default:robot',
  ])
  expect(wiresIn(it, 'accounts')).toContain('robot ready readers')
})

test.each(['applications', 'nodes'])('the view of %s names symptoms under every topic, but not in an exam', (view) => {
  const it = after([service('lonely'), podWith({ containers: nginx(), nodeSelector: { disk: 'ssd' } })])
  for (const topic of [undefined, ...TOPICS]) {
    const text = linesOf(drawingIn(it, topic, { view })).join()
    expect(text, topic).toContain('selects no Pods')
    expect(text, topic).toContain('no node fits')
  }
  const inExam = drawingIn(it, undefined, { view, offersHelp: false })
  expect(linesOf(inExam)).toEqual(['unhealthy', 'unhealthy'])
  expect(JSON.stringify(inExam)).not.toMatch(/selects no|no node fits|FailedScheduling/)
})

test('a binding is a grant from its subject to its role, and that topic needs no Service', () => {
  const role = 'kubectl create role reader --verb=get --resource=pods'
  const it = after([served('web'), role, 'kubectl create rolebinding reads --role=reader --user=jane'])
  expect(rowsIn(it, 'accounts')).toEqual(['jane, web', 'reader'])
  expect(linksOf(drawingIn(it, 'accounts'))).toEqual(['jane grant reader'])
  expect(linesOf(drawingIn(it, 'accounts')).slice(-2)).toEqual(['RoleBinding: reads', 'get: pods'])
})

test('a disk names its files, also after its Pod has gone, but does not show their content', () => {
  const shared = { accessModes: ['ReadWriteOnce'], storageClassName: 'manual' }
  const disk = (kind, spec) =>
    applied({ apiVersion: 'v1', kind, metadata: { name: 'data' }, spec: { ...shared, ...spec } })
  const it = after([
    disk('PersistentVolume', { capacity: { storage: '1Gi' }, hostPath: { path: '/mnt/data' } }),
    disk('PersistentVolumeClaim', { resources: { requests: { storage: '1Gi' } } }),
    podWith({ containers: MOUNTS_MENU, volumes: [{ name: 'menu', persistentVolumeClaim: { claimName: 'data' } }] }),
  ])
  expect(linksOf(drawingIn(it, 'volumes'))).toContain('web mount data')
  it.run(`kubectl exec web -- sh -c 'echo matcha > /menu/teas.txt'; kubectl delete pod web`)
  expect(linesOf(drawingIn(it, 'volumes'))).toContain('teas.txt')
  expect(JSON.stringify(mapObjectsOf(it.world(), 'volumes'))).not.toContain('matcha')
})

test('a source of traffic is a client, whose requests fail although the Pods are ready', () => {
  const it = after([served('web')])
  const objects = { ...mapObjectsOf(it.world()), senders: [{ name: 'users', host: 'web.default.svc' }] }
  const linksAt = (errorPercent) =>
    linksOf(drawingIn(it, undefined, { objects, traffic: [{ name: 'users', errorPercent }] }))
  expect(linksAt(0)).toContain('users flowing web')
  expect(linksAt(40)).toContain('users failing web')
})

test('a Pod has one short name at any size, and a tile keeps its real name', () => {
  const context = contextIn(after([served('web', '--image=nginx --replicas=4')]))
  const [{ name }] = context.workloads[0].groups[0].pods
  const areaIn = (width, height) =>
    itemsOf(fittedDrawing(context, 'applications', { width, height }).drawing).find(isArea)
  expect(areaIn(900, 300).boxes[0].name).toBe(`web…${name.slice(-5)}`)
  expect(areaIn(480, 300).boxes[0].name).toBe(`web…${name.slice(-5)}`)
  expect(areaIn(200, 80).isDense).toBe(true)
  expect(areaIn(200, 80).boxes[0].fullName).toContain(name)
})

const VIEWS = ['applications', 'nodes']
const DB =
  'kubectl create deployment db --image=mysql:8.4 && kubectl set env deployment/db MYSQL_ROOT_PASSWORD=tea MYSQL_DATABASE=wordpress && kubectl expose deployment db --port=3306; sleep 60'
const wordpress = (host) =>
  `kubectl run web --image=wordpress:6.8 --env=WORDPRESS_DB_USER=root --env=WORDPRESS_DB_PASSWORD=tea --env=WORDPRESS_DB_HOST=${host}`

test.each(VIEWS)('in the view of %s, a workload is a card with the colour of its Pods', (view) => {
  const items = itemsOf(drawingIn(after([served('web')]), undefined, { view }))
  const [workload, pod] = ['Deployment', 'Pod'].map((kind) => items.find((item) => item.kind === kind))
  expect(shapeOfItem(workload)).toBe('Card')
  expect([workload.colour, pod.colour]).toEqual([0, 0])
})

test('by node, the topic of labels shows the ReplicaSets of a Deployment, each with its version', () => {
  const it = after([served('web', '--image=nginx:1.27'), 'sleep 20; kubectl set image deployment/web nginx=nginx:nope'])
  const drawing = drawingIn(it, 'labels', { view: 'nodes' })
  const sets = itemsOf(drawing).filter(({ kind }) => kind === 'ReplicaSet')
  expect(sets.map(({ colour, status }) => `${colour}: ${status}`)).toEqual(['0: 1 × nginx:1.27', '1: 1 × nginx:nope'])
  expect(itemsOf(drawing).find(({ kind }) => kind === 'Deployment').boxes).toEqual(sets)
})

test.each(VIEWS)('the view of %s says once why a Pod cannot start', (view) => {
  const it = after([served('web', '--image=ngnix'), 'kubectl run hello --image=ngnix'])
  const texts = itemsOf(drawingIn(it, undefined, { view })).flatMap(({ status, lines = [] }) => [
    status,
    ...lines.map(({ text }) => text),
  ])
  expect(texts.filter((text) => text?.includes('ImagePull'))).toHaveLength(2)
})

test('by node, a Pod whose call fails is drawn once', () => {
  const drawing = drawingIn(after([wordpress('mysql')]), undefined, { view: 'nodes' })
  expect(itemsOf(drawing).filter(({ name }) => name === 'web')).toMatchObject([{ tone: 'bad' }])
  expect(linesOf(drawing)).toEqual(['web: To mysql: name not found'])
})

test('a second database is the fault of the database, and not of its client', () => {
  const it = after([DB, wordpress('db'), 'kubectl scale deployment db --replicas=2; sleep 30'])
  expect(faultsOf(drawingIn(it))).toEqual(['db'])
})

test('a node without power is marked as out of date until Kubernetes knows, except in an exam', () => {
  const it = after([served('web')], { nodes: 1 })
  const outdated = (offersHelp = true) =>
    itemsOf(drawingIn(it, undefined, { offersHelp })).flatMap(({ isOutdated, kind, status }) =>
      isOutdated ? { kind, status } : [],
    )
  it.run('poweroff node-1')
  expect(outdated()).toEqual([{ kind: 'Pod', status: 'No power' }, { kind: 'Node' }])
  expect(outdated(false)).toEqual([])
  it.advance('70s')
  expect(outdated()).toEqual([])
})

test.each(VIEWS)('in the view of %s, Services keep their sides', (view) => {
  const it = after([served('api'), served('web')])
  const first = drawingIn(it, undefined, { view })
  const servicesIn = (drawing) => itemsOf(drawing).flatMap(({ kind, name }) => (kind === 'Service' ? name : []))
  it.run(
    `${ingress('shop', 'web:80')}; kubectl drain node-1 --ignore-daemonsets; kubectl scale deployment api --replicas=9`,
  )
  it.advance('40s')
  expect(servicesIn(drawingIn(it, undefined, { view, order: placesOfPods(first) }))).toEqual(servicesIn(first))
})

test.each([
  ['applications', [served('web', '--image=ngnix'), ingress('shop', 'web:80')], /^deployments.apps default.web$/],
  ['nodes', [served('web', '--image=ngnix')], /^pods default.web-/],
  ['applications', [served('web'), 'poweroff node-1; poweroff node-2; sleep 30'], /^nodes node-1$/],
])('in the view of %s, "Why?" is at the cause after %j', (view, lines, expected) => {
  const it = after(lines)
  const drawing = drawingIn(it, undefined, { view })
  expect(faultsOf(drawing).length).toBeGreaterThan(1)
  expect(mainSuspect(contextIn(it), drawing.rows.flat()).id).toMatch(expected)
})

test('in a drill, the map quotes no log', () => {
  const it = after([podWith({ containers: [shell('web', 'cat /etc/menu.conf')] })])
  expect(linesOf(drawingIn(it)).join()).toContain('Log:')
  expect(linesOf(drawingIn(it, undefined, { hidesClues: true })).join()).not.toContain('Log:')
})

test('a Pod on its way to a node moves neither the nodes nor the Service sideways', () => {
  const it = after([served('web')])
  const columns = () => {
    const { places } = layoutOf(drawingIn(it, undefined, { view: 'nodes' }), 1200)
    return ['services default/web', 'nodes node-1', 'nodes node-2'].map((id) => places.get(id).x)
  }
  const before = columns()
  it.run('kubectl run late --image=nginx --overrides=\'{"spec":{"schedulerName":"other"}}\'')
  expect(itemsOf(drawingIn(it, undefined, { view: 'nodes' })).find(({ name }) => name === 'late').status).toBe(
    'Pending',
  )
  expect(columns()).toEqual(before)
})
