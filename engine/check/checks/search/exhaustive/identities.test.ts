import { expect, test } from 'vitest'
import '../../../../parts/index.ts'
import { checkWith, HOLDS, object, worldWith } from '../../fixtures.ts'
import { hasStickyClients, readsIdentities, tellsAllTargetsApart } from './identities.ts'

test.each([
  ['pods.ready().size() > 1', false],
  ["pods.all(p, p.metadata.labels['app'] == 'web')", false],
  ["deployments.exists(d, d.metadata.name == 'web')", false],
  ['ready(deployments[0])', false],
  ["pods.exists(p, p.metadata.name.endsWith('a'))", true],
  ['pods.all(p, has(p.status.podIP))', true],
  ['ready(nodes[0])', true],
  ['nodes.all(i, n, i > 0 || ready(n))', true],
  ["answers('10.244.0.5:80')", true],
  [{ kind: 'Pod', status: { conditions: [{ type: 'Ready' }] } }, false],
  [{ kind: 'Pod', metadata: { name: 'web' } }, true],
])('%j may tell equal Pods or nodes apart: %s', (always, expected) => {
  const check = checkWith(`expect: [${JSON.stringify({ always })}]`)
  expect([readsIdentities(check), tellsAllTargetsApart({ check, world: {} })]).toEqual([expected, expected])
})

test.each([
  [{ run: 'kubectl rollout restart deploy/web' }, false],
  [{ run: "kubectl scale deploy/web --replicas 1 && helm list\nkubectl patch deploy/web -p '{}'\n" }, false],
  [{ run: 'kubectl get pods && kubectl exec deploy/web -- true' }, true],
  [{ run: 'kubectl delete $(kubectl get pods -o name)' }, true],
  [{ run: 'kubectl get pods --field-selector status.podIP=10.244.0.5' }, true],
  [{ fault: 'PodDeletion', target: 'app=web' }, true],
  [{ fault: 'PodDeletion', target: 'app=web', all: true }, false],
  [{ fault: 'NodeCrash', target: 'node-1' }, false],
  [{ wait: 'ready' }, false],
])('the step %j may hit one of several equal targets: %s', (step, expected) => {
  const check = checkWith(`steps: [${JSON.stringify(step)}], ${HOLDS}`)
  expect(tellsAllTargetsApart({ check, world: {} })).toBe(expected)
})

test.each(['controlPlane', 'userControllers', 'cloud'])('with the model %s, no two targets are equal', (model) => {
  expect(tellsAllTargetsApart({ check: checkWith(HOLDS), world: { [model]: {} } })).toBe(true)
})

test.each([
  ['', 'None', false],
  ['', 'ClientIP', true],
  ['keepAlive: {connections: 1}', 'None', true],
])('a source with {%s} and the session affinity %s stays with its Pod: %s', (fields, sessionAffinity, expected) => {
  const check = checkWith(`traffic: [{name: a, url: 'http://web/', rate: 1/s, ${fields}}], ${HOLDS}`)
  const world = worldWith(object('Service', 'web', { spec: { sessionAffinity } }))
  expect(hasStickyClients({ check, initial: { world: worldWith() }, world })).toBe(expected)
})

test.each([
  ['pods', 'ready(object)', false],
  ['pods', "object.metadata.name.endsWith('a') || ready(object)", true],
  ["nodes.filter(n, n.metadata.name.endsWith('1'))", 'ready(object)', true],
])('for each of %s, %s may tell equal Pods or nodes apart: %s', (forEach, always, expected) => {
  expect(readsIdentities(checkWith(`expect: [${JSON.stringify({ forEach, always })}]`))).toBe(expected)
})
