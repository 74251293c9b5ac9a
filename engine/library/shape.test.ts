import { describe, expect, test } from 'vitest'
import { controllerWarnings, disabledComponents } from '../cluster/presets/components.ts'
import { controllers } from '../controllers/index.ts'
import { type Cluster, cluster } from '../index.ts'

const names = (of: Cluster, resource: string) => of.list(resource).map(({ metadata }) => metadata.name)

const isReady = (of: Cluster, name: string) =>
  of.get('node', name)?.status.conditions?.find(({ type }) => type === 'Ready')?.status

describe('components', () => {
  test('apiOnly has the objects of a bare API server, and nothing acts on new ones', () => {
    const bare = cluster({ apiOnly: true })
    bare.run('kubectl create deployment web --image=nginx; kubectl create ns a; kubectl delete ns a --wait=false')
    bare.act({ type: 'faults/healed' })
    bare.advance('1m')
    expect(['nodes', 'replicasets', 'serviceaccounts', 'events'].flatMap((kind) => names(bare, kind))).toEqual([])
    expect(names(bare, 'leases')).toEqual([expect.stringMatching(/^apiserver-/)])
    expect(bare.get('namespace', 'a')?.status.phase).toBe('Terminating')
    expect(bare.get('clusterrole', 'view')?.rules ?? []).toEqual([])
  })

  test('the first item that names a controller decides, by name or alias', () => {
    const disabled = (...items: string[]) => disabledComponents({ controllers: items })
    expect(disabled('*')).toEqual(['bootstrap-signer', 'token-cleaner'])
    expect(disabled('*', 'bootstrapsigner', 'tokencleaner', '-podgc')).toEqual(['pod-garbage-collector'])
    expect(disabled('job', '-job-controller')).not.toContain('job-controller')
    expect(controllers.map(({ name }) => name)).toEqual(expect.arrayContaining([...disabled()]))
    expect(controllerWarnings(['*', '-csrapproving', 'svm'])).toHaveLength(2)
    expect(() => cluster({ builtInControllers: ['deploy'] })).toThrow('unknown controller "deploy"')
    expect(() => cluster({ apiOnly: true, nodes: 2 })).toThrow('"apiOnly" and "nodes" cannot be combined')
  })

  test('without the scheduler, a Pod runs once a client binds it', () => {
    const own = cluster({ nodes: 1, scheduler: false })
    own.run('kubectl run web --image=nginx')
    own.advance('1m')
    expect(own.get('pod', 'web')?.spec.nodeName).toBeUndefined()
    const binding = '{"apiVersion":"v1","kind":"Binding","metadata":{"name":"web"},"target":{"name":"node-1"}}'
    expect(own.run(`echo '${binding}' | kubectl create -f -`).err).toBe('')
    own.advance('1m')
    expect(own.get('pod', 'web')?.status.phase).toBe('Running')
  })

  test('nodes run Pods without the node controllers', () => {
    const own = cluster({
      nodes: 2,
      builtInControllers: ['serviceaccount', 'root-ca-cert-publisher'],
      unknownImages: 'stand-in',
    })
    own.run('kubectl run web --image=example.com/web:1')
    own.advance('1m')
    expect(own.get('pod', 'web')?.status.phase).toBe('Running')
  })
})

describe('adopted Nodes', () => {
  const node = (name: string, annotation: string, cpu = 32) => `
apiVersion: v1
kind: Node
metadata: {name: ${name}, labels: {type: kwok}, annotations: {${annotation}}}
spec: {taints: [{key: kwok.x-k8s.io/node, value: fake, effect: NoSchedule}]}
status: {allocatable: {cpu: ${cpu}, memory: 256Gi, pods: 110, nvidia.com/gpu: 1}, phase: Running}`

  const pod = (name: string, cpu: number) => `
apiVersion: v1
kind: Pod
metadata: {name: ${name}}
spec:
  nodeSelector: {type: kwok}
  tolerations: [{key: kwok.x-k8s.io/node, operator: Exists}]
  containers: [{name: c, image: fake-image, resources: {limits: {cpu: ${cpu}, memory: 256Gi, nvidia.com/gpu: 1}}}]`

  const create = (on: Cluster, text: string) => {
    expect(on.run(`kubectl create -f - <<'EOF'${text}\nEOF`).err).toBe('')
    on.advance('2m')
  }

  test('a Node keeps its size and taints, and gets a new machine when it is created again', () => {
    const own = cluster({ nodes: 0 })
    for (const cpu of [32, 64]) {
      create(own, node('big', 'kwok.x-k8s.io/node: fake', cpu))
      create(own, pod(`uses-${cpu}`, cpu))
      expect(own.get('node', 'big')?.spec.taints).toEqual([
        { key: 'kwok.x-k8s.io/node', value: 'fake', effect: 'NoSchedule' },
      ])
      expect(own.get('pod', `uses-${cpu}`)?.status.phase).toBe('Running')
      own.run('kubectl delete node big')
      own.advance('2m')
      expect([names(own, 'nodes'), own.list('pods', 'default')]).toEqual([[], []])
    }
  })

  test('only a Node with the annotation has a kubelet', () => {
    const own = cluster({ nodes: 0, unknownImages: 'fail' })
    create(own, node('plain', ''))
    expect(isReady(own, 'plain')).toBe('Unknown')
    own.run('kubectl annotate node plain kubefold/node=simulated')
    create(own, pod('web', 1))
    expect([isReady(own, 'plain'), own.get('pod', 'web')?.status.phase]).toEqual(['True', 'Pending'])
    own.run('kubectl annotate node plain kubefold/node-')
    own.advance('2m')
    expect(isReady(own, 'plain')).toBe('Unknown')
  })

  test('a Node becomes Ready without controllers, unless it has the name of a component', () => {
    const bare = cluster({ apiOnly: true })
    for (const name of ['big', 'kubelets']) create(bare, node(name, 'kubefold/node: simulated'))
    expect([isReady(bare, 'big'), isReady(bare, 'kubelets')]).toEqual(['True', undefined])
    expect(bare.events('node', 'kubelets').map(({ reason }) => reason)).toEqual(['NotAdopted'])
  })
})
