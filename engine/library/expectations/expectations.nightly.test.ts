import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import {
  always,
  cluster,
  defineController,
  defineImage,
  type Expectation,
  eventually,
  faultPlans,
  type VerifyOptions,
  type VerifyStep,
  verify,
} from '../../index.ts'

const base = cluster({ addOns: ['local-path-storage'] })
base.run('kubectl create deployment web --image=nginx --replicas=2 && kubectl expose deployment web --port=80')
base.settle()

const upgradeTo = (image: string): VerifyStep => ({ name: 'up', run: `kubectl set image deploy/web nginx=${image}` })
const GOOD = upgradeTo('nginx:1.27')
const BAD = upgradeTo('ngnix')
const available = always('available', ({ get }) => get('deployment', 'web')?.status.readyReplicas)

describe('each form holds with a right plan, and throws with a wrong one', () => {
  const restarts = { run: 'for i in 1 2 3 4 5 6; do kubectl rollout restart deploy/web; sleep 30; done' }
  const flapping = { run: 'kubectl scale deploy/web --replicas=3; kubectl scale deploy/web --replicas=2' }
  test.each<[Expectation, VerifyStep]>([
    [{ eventually: 'ready', after: 'up', within: '2m' }, BAD],
    [{ stable: 'rolledOut()', for: 60_000 }, BAD],
    // biome-ignore lint/suspicious/noThenProperty: It is the name of the field in a Check.
    [{ when: '!rolledOut()', then: 'rolledOut()', within: '1m' }, BAD],
    [{ never: { kind: 'Pod', spec: { containers: [{ image: 'ngnix' }] } } }, BAD],
    [{ forEach: 'deployments', always: 'object.spec.replicas == 2' }, flapping],
    [{ steady: 'deployments[0].spec.replicas' }, flapping],
    [{ converges: true, after: 'deployed', within: '1m' }, restarts],
  ])('%j', (expectation, wrong) => {
    const named = [{ ...expectation, name: 'it' }]
    expect(verify(base, { expect: named, plan: [GOOD] })).toMatchObject({ exercised: ['it'], notExercised: [] })
    expect(() => verify(base, { expect: named, plan: [wrong] })).toThrow(/expect\[0\].* is broken.*Timeline.*step/s)
  })

  test('generate, whose scope is a remark', () => {
    const claims: Expectation[] = [{ name: 'it', generate: 'Pod', where: 'object.spec.hostNetwork', refused: true }]
    const plan = [{ run: 'kubectl label namespace default pod-security.kubernetes.io/enforce=baseline' }]
    expect(verify(base, { expect: claims, plan }).remarks.it).toContain('tried in default')
    expect(() => verify(base, { expect: claims })).toThrow(/hostNetwork: true/)
  })

  test('wait and refused', () => {
    const wait = { wait: 'rolledOut()', within: 60_000 }
    const refused = { run: 'kubectl get pods --as bob', refused: 'cannot list' }
    expect(verify(base, { plan: [GOOD, wait, refused] }).exercised).toHaveLength(2)
    expect(() => verify(base, { plan: [BAD, wait] })).toThrow(/plan\[1\].* is broken/)
    expect(() => verify(base, { plan: [{ ...refused, run: 'kubectl get pods' }] })).toThrow(/plan\[0\].* is broken/)
  })
})

test('what was not tested has a reason, and equal texts stay apart', () => {
  const typo = { name: 'typo', always: "pods.labelled('app=wbe').size() < 3" }
  const crowd = { name: 'crowd', sometimes: 'pods.size() > 9' }
  const result = verify(base, { expect: [typo, crowd, { always: 'ready' }, { always: 'ready', after: 'lastFault' }] })
  expect(result).toMatchObject({ exercised: ['always ready', 'always ready (2)'], notExercised: ['typo', 'crowd'] })
  expect(result.reasons.typo).toContain('app=wbe')
})

test("conditions see the user's objects, also in kube-system, and not those of the cluster or its add-ons", () => {
  const fork = base.fork()
  fork.run('kubectl create deployment agent --image=ngnix --namespace kube-system')
  expect(verify(fork, { expect: [{ always: 'deployments.size() == 2' }] }).reasons).toEqual({})
  expect(() => verify(fork, { expect: [{ eventually: 'ready' }] })).toThrow(/agent is not ready/)
})

test('invariants are judged in the same call, with their own deadlines', () => {
  const recovers = [{ eventually: 'ready' }]
  const options = { expect: recovers, invariants: [available] }
  expect(verify(base, { ...options, plan: [GOOD] }).exercised).toEqual(['available', 'eventually ready'])
  const plan = [GOOD, { wait: 'rolledOut()' }, { run: 'kubectl delete pods --all' }]
  expect(() => verify(base, { ...options, plan })).toThrow(/violated: available.*wait until.*delete pods/s)
  const soon = eventually('soon', { within: '10s', holds: ({ get }) => get('configmap', 'late') })
  const late = [{ run: '(sleep 60; kubectl create configmap late) &' }]
  expect(() => verify(base, { expect: recovers, invariants: [soon], plan: late })).toThrow(/violated: soon/)
  expect(() => verify(base, { ...options, plan: [{ run: 'sleep 9999' }] })).toThrow(/plan\[0\].*finish/)
})

test('generated plans hold, or shrink to one fault', () => {
  const search = (plans: ReturnType<typeof faultPlans>, expectation: Expectation) =>
    fc.check(
      fc.property(plans, (plan) => verify(base, { expect: [expectation], plan }).exercised.length === 1),
      { seed: 1, numRuns: 20 },
    )
  expect(search(faultPlans(), { eventually: 'ready', within: '10m' }).counterexample).toBeNull()
  const { counterexample } = search(faultPlans({ kinds: ['PodDeletion'] }), { always: 'ready' })
  expect(counterexample).toEqual([[{ after: 0, fault: 'PodDeletion', target: 0 }]])
})

test("the user's controllers and images run", () => {
  const copier = defineController({
    name: 'copier',
    for: 'secrets',
    reconcile: ({ name, namespace }, { client }) => {
      const copy = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, namespace } }
      client.patch(copy, copy, 'apply')
    },
  })
  const own = cluster({
    controllers: [copier],
    images: [defineImage({ match: 'acme/api', onStart: () => ({ listen: [80] }) })],
  })
  own.run('kubectl run api --image=acme/api --port=80 --expose')
  own.settle()
  const claims = [{ eventually: { kind: 'ConfigMap', metadata: { name: 'key' } } }, { always: "answers('api:80')" }]
  expect(verify(own, { expect: claims, plan: [{ run: 'kubectl create secret generic key' }] }).reasons).toEqual({})
  expect(() => verify(own, { expect: claims })).toThrow(/expect\[0\].* is broken/)
})

test('conditions measure the traffic of the cluster, whose ramp goes on', () => {
  const fork = base.fork()
  fork.startTraffic({ name: 'shop', url: 'http://web/', rate: 10 })
  fork.setTrafficRate('shop', 20, { over: '1m' })
  const claims = [{ always: "errorRate('shop', '10s') < 0.001" }]
  expect(verify(fork, { expect: claims, plan: [{ traffic: 'shop', rate: 30 }] }).reasons).toEqual({})
  expect(() => verify(fork, { expect: claims, plan: [{ run: 'kubectl delete pods --all' }] })).toThrow(/is broken/)
  const later = verify(fork, { expect: claims, observe: '10s' }).cluster
  expect(later.traffic('shop', '1s').sent).toBeLessThan(15)
  later.advance('1m')
  expect(later.traffic('shop', '1s').sent).toBe(20)
})

test.each([{ expect: [{ always: 'ready' }] }, { invariants: [available] }])('a step may fail', (options) => {
  const steps: VerifyStep[] = [{ run: 'kubectl create namespace default' }, { fault: 'PodDeletion', target: 'gone' }]
  for (const step of steps) {
    expect(() => verify(base, { ...options, plan: [step] })).toThrow(/plan\[0\]/)
    expect(verify(base, { ...options, plan: [{ ...step, mayFail: true }] }).reasons).toEqual({})
  }
})

test('the returned cluster is that of the end, with an ordinary shell', () => {
  const { run, now } = verify(base, { expect: [{ eventually: 'ready' }], plan: [GOOD], observe: '1h' }).cluster
  expect(now() - base.now()).toBeGreaterThanOrEqual(3_600_000)
  expect(run('false; echo on').out).toBe('on\n')
})

test.each<[unknown, RegExp]>([
  [{}, /nothing to check/],
  [{ expect: ['ready'] }, /expect\[0\] must be an object/],
  [{ expect: [{ alway: 'ready' }] }, /^verify: expect\[0\]: .*"always"/],
  [{ expect: [{ always: () => true }] }, /expect\[0\].*function.*"invariants"/],
  [{ expect: [{ never: { kind: 'Pod', metadata: { name: /web/ } } }] }, /expect\[0\].*"name"/],
  [{ expect: [available] }, /expect\[0\].*"invariants"/],
  [{ expect: [{ always: 'ready', within: '1m' }] }, /expect\[0\].*within/],
  [{ expect: [{ always: 'ready', after: 'upp' }], plan: [GOOD] }, /expect\[0\]\.after: .*"up"/],
  [{ expect: [{ always: 'ready', after: 'installStart' }] }, /running cluster/],
  [{ expect: [{ always: 'ready' }], plan: [GOOD, GOOD] }, /plan\[1\]\.name/],
  [{ expect: [{ generate: 'Pood', refused: true }] }, /expect\[0\]\.generate/],
])('%j is rejected', (options, message) => {
  expect(() => verify(base, options as VerifyOptions)).toThrow(message)
})

test('a step that changes nothing, and a program that is not modelled, leave an expectation untested', () => {
  const unchanged = verify(base, { expect: [{ eventually: 'rolledOut()' }], plan: [upgradeTo('nginx')] })
  expect(unchanged.reasons['eventually rolledOut()']).toContain('step "up" changed nothing')
  const dump = verify(base, {
    expect: [{ name: 'dump', eventually: { kind: 'Job', status: { succeeded: 1 } }, within: '10s' }],
    plan: [{ run: 'kubectl create job dump --image=postgres:16 -- pg_dump' }],
  })
  expect(dump.reasons.dump).toContain('does not model the program "pg_dump"')
})

test('a wrong address gets a remark even if a later step corrects it, and no revision keeps it', () => {
  const shop = cluster({ unknownImages: 'stand-in' })
  const container = {
    name: 'shop',
    readinessProbe: { tcpSocket: { port: 80 } },
    lifecycle: { preStop: { sleep: { seconds: 5 } } },
  }
  const spec = { revisionHistoryLimit: 0, template: { spec: { containers: [container] } } }
  const setUrl = (url) => `kubectl set env deploy/shop BACKEND_URL=${url} && kubectl rollout status deploy/shop`
  shop.run(`kubectl create deployment cache --image=nginx && kubectl expose deployment cache --port=80
    kubectl create deployment shop --image=acme/shop:1 --port=80 && kubectl expose deployment shop --port=80
    kubectl patch deployment shop -p '${JSON.stringify({ spec })}' && ${setUrl('http://cache')}`)
  shop.settle()
  const plan = [{ run: `${setUrl('http://cash')} && sleep 40` }, { run: setUrl('http://cache') }]
  const { remarks } = verify(shop, { plan, expect: [{ name: 'it', always: "answers('http://shop/')" }] })
  expect(remarks.it).toContain('shop does not need cash')
})
