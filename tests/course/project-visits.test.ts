/** What a customer gets from the project's shop, and what the live page says about it. */
import { expect, test } from 'vitest'
import { hashWorld } from '../../engine/cluster/hash.ts'
import { act, run } from '../../engine/cluster/run.ts'
import { terminalOf, type World } from '../../engine/cluster/world.ts'
import { diagnoseTerminal } from '../../engine/diagnosis/terminal/last-line.ts'
import { runLine } from '../../engine/library/terminal.ts'
import { lazy } from '../../engine/std/cache.ts'
import { seconds } from '../../engine/std/time.ts'
import { projectWorld, saleWorld, withShopFiles } from '../../exercises/project/cluster.ts'
import type { StageId } from '../../exercises/project/stages.ts'
import { kubectl, podsBehind, whyClosed } from '../../exercises/project/trials/shop.ts'
import { visitShop } from '../../exercises/project/visit.ts'
import { liveVisit } from '../../lessons/site/features/storefront/live-visit.ts'
import { RECENT_VISITS, withRecentVisit } from '../../lessons/site/features/storefront/recent-visits.ts'
import { expectEvidenceToShow } from '../diagnosis/evidence.ts'
import { filesAfter } from './project-files.ts'
import '../../engine/parts/index.ts'

function after(world: World, ...args: readonly string[]): World {
  const result = kubectl(world, ...args)
  expect(result.code, result.err).toBe(0)
  return run(result.world, result.world.now + seconds(40))
}

const shopAfter = (stage: StageId | undefined) =>
  after(withShopFiles(projectWorld(), filesAfter(stage)), 'apply', '-f', 'shop')

const openShop = lazy(() => shopAfter('compose'))

const NEVER_LISTENS = '[{"op":"add","path":"/spec/template/spec/containers/0/command","value":["sleep","infinity"]}]'

const live = (world: World) => liveVisit(world, 0, 'en')

/** The first cause that `why` names under the shop's window. */
function whyUnderWindow(before: World): string | undefined {
  const world = act(before, { type: 'line/entered', terminal: 'main', line: 'true', showsShop: true })
  const { chains } = diagnoseTerminal(world, terminalOf(world, 'main'))
  for (const chain of chains) expectEvidenceToShow(world, chain)
  return chains[0]?.at(-1).cause.type
}

test.each([
  ['scale deployment/web --replicas=3', undefined],
  ['scale deployment/web --replicas=0', 'service-backend-scaled-to-zero'],
  ['scale deployment/db --replicas=0', 'service-backend-scaled-to-zero'],
  ['delete service web', 'name-of-no-service'],
  ['patch service web --type=merge -p {"spec":{"ports":[{"port":81,"targetPort":80}]}}', 'service-port-unknown'],
  ['set image deployment/web web=nginx:1.27', 'shop-runs-other-program'],
  ['run stray --image=nginx:1.27 -l app=web', 'service-selects-foreign-pod'],
])('why begins with the window after kubectl %s', (line, cause) => {
  expect(whyUnderWindow(after(openShop(), ...line.split(' ')))).toBe(cause)
})

test('without the Service, there is no server', () => {
  expect(visitShop(projectWorld())).toEqual({ outcome: 'no-service', millis: 0 })
})

test('an ExternalName Service exists, but leads to no Pod', () => {
  const world = after(projectWorld(), 'create', 'service', 'externalname', 'web', '--external-name=shop.example')
  expect(live(world)).toMatchObject({
    visit: { outcome: 'unreachable' },
    cause: expect.stringContaining('`shop.example`'),
  })
  expect(whyClosed(world).reason).toBe('external-name')
})

test('the Service spreads visits over the Pods, and no visit changes the cluster', () => {
  const world = openShop()
  const hash = hashWorld(world)
  const visits = Array.from({ length: 12 }, (_, attempt) => liveVisit(world, attempt, 'en').visit)
  for (const visit of visits) expect(visit).toMatchObject({ outcome: 'shop', image: 'wordpress:6.8', orders: 0 })
  const names = podsBehind(world, 'web').map(({ metadata }) => metadata.name)
  expect(new Set(visits.map(({ pod }) => pod))).toEqual(new Set(names))
  expect(hashWorld(world)).toBe(hash)
})

test('without a database, WordPress shows its error, and the cause names the host that it uses', () => {
  expect(live(shopAfter(undefined))).toMatchObject({
    visit: { outcome: 'database-error' },
    cause: 'Namespace `default` has no Service named `db`.',
  })
  const misspelt = after(openShop(), 'set', 'env', 'deployment/web', 'WORDPRESS_DB_HOST=orders')
  expect(live(misspelt).cause).toContain('`orders`')
})

test('a release that never listens refuses the customer', () => {
  const { visit, cause } = live(after(openShop(), 'patch', 'deployment', 'web', '--type=json', '-p', NEVER_LISTENS))
  expect(visit).toEqual({ outcome: 'refused', millis: 0 })
  expect(cause).toContain('listens on port 80')
})

const policyOnWeb = (ingress: string): string => `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: front}
spec: {podSelector: {matchLabels: {app: web}}, ingress: ${ingress}}
`

/** One Pod of `web` runs on the node at which the visits enter. */
const spreadShop = lazy(() => shopAfter('zones'))

test.each([
  ['nothing', '[]', false],
  ['its own namespace', '[{from: [{podSelector: {}}]}]', false],
  ['all but the Pod network', '[{from: [{ipBlock: {cidr: 0.0.0.0/0, except: [10.244.0.0/16]}}]}]', false],
  ['another port', '[{ports: [{port: 8080}]}]', false],
  ['all namespaces', '[{from: [{namespaceSelector: {}}]}]', true],
  ['the Pod network', '[{from: [{ipBlock: {cidr: 10.244.0.0/16}}]}]', true],
])('the page agrees with the trials if a NetworkPolicy on web admits %s', (_admitted, ingress, isOpen) => {
  const policy = policyOnWeb(ingress)
  const { world } = kubectl(withShopFiles(spreadShop(), { 'policy.yaml': policy }), 'apply', '-f', 'shop/policy.yaml')
  expect(whyClosed(world)?.reason).toBe(isOpen ? undefined : 'unreachable')
  const outcomes = Array.from({ length: 12 }, (_, attempt) => visitShop(world, attempt).outcome)
  expect(new Set(outcomes)).toEqual(new Set([isOpen ? 'shop' : 'timeout']))
  expect(whyUnderWindow(world)).toEqual(isOpen ? undefined : expect.stringMatching(/^policy-/))
  expect(live(world).cause).toEqual(isOpen ? undefined : expect.stringContaining('NetworkPolicy `front`'))
})

test('a policy that admits the customer is not blamed for a refused connection', () => {
  const policy = policyOnWeb('[{from: [{namespaceSelector: {}}]}]')
  const guarded = after(withShopFiles(openShop(), { 'policy.yaml': policy }), 'apply', '-f', 'shop')
  const { visit, cause } = live(after(guarded, 'patch', 'deployment', 'web', '--type=json', '-p', NEVER_LISTENS))
  expect(visit.outcome).toBe('refused')
  expect(cause).toContain('listens on port 80')
})

test('another server behind the Service is not the shop', () => {
  const world = after(openShop(), 'set', 'image', 'deployment/web', 'web=nginx:1.27')
  expect(visitShop(world)).toMatchObject({ outcome: 'other-page', image: 'nginx:1.27' })
})

test('the page counts orders while the terminal is busy, and loses them with a database that has no disk', () => {
  const sql = "CREATE TABLE orders (item TEXT); INSERT INTO orders VALUES ('teapot'), ('cup')"
  const sold = after(openShop(), 'exec', 'deployment/db', '--', 'mysql', '-ushop', '-pchange-me', 'shop', '-e', sql)
  expect(live(act(sold, { type: 'line/entered', terminal: 'main', line: 'sleep 600' })).visit.orders).toBe(2)
  expect(live(after(sold, 'delete', 'pod', '-l', 'app=db')).visit.orders).toBe(0)
})

test('in an overload, some customers wait for seconds and the others are turned away', () => {
  const calm = after(withShopFiles(saleWorld(), filesAfter('data')), 'apply', '-f', 'shop')
  expect(visitShop(calm).millis).toBeLessThan(100)
  let [world] = runLine(calm, 'traffic http://web 300/s')
  const visits = Array.from({ length: 30 }, () => {
    world = run(world, world.now + seconds(1))
    return visitShop(world)
  })
  expect(visits.some(({ outcome, millis }) => outcome === 'shop' && millis > seconds(5))).toBe(true)
  expect(visits.find(({ outcome }) => outcome === 'http-error')).toMatchObject({
    status: '503 Service Unavailable',
    text: expect.stringContaining('default/web'),
  })
  const attempts = Array.from({ length: 20 }, (_, attempt) => liveVisit(world, attempt, 'en'))
  const refused = attempts.find(({ visit }) => visit.outcome === 'http-error')
  expect(refused.visit.text).toBeUndefined()
  expect(refused.cause).toContain('Deployment `web` get more requests than their CPU')
})

test('after a wait, the strip counts only new visits, which fail about as often as the traffic', () => {
  const calm = after(withShopFiles(saleWorld(), filesAfter('data')), 'apply', '-f', 'shop')
  const before = Array.from({ length: 40 }, () => live(calm)).reduce(withRecentVisit, [])
  expect(before).toHaveLength(RECENT_VISITS)
  let [world] = runLine(calm, 'traffic http://web 300/s')
  world = run(world, world.now + seconds(60))
  const afterWait = withRecentVisit(before, live(world))
  expect(afterWait).toEqual([live(world)])
  expect(withRecentVisit(afterWait, live(calm))).toEqual([live(calm)])
  const visits = Array.from({ length: 600 }, (_, attempt) => {
    world = run(world, world.now + 100)
    return visitShop(world, attempt)
  })
  // Two Pods serve 100 of the 300 pages a second.
  expect(visits.filter(({ outcome }) => outcome !== 'shop').length / visits.length).toBeCloseTo(2 / 3, 1)
})

function failuresInRollout(before: World): number {
  let { world } = kubectl(before, 'rollout', 'restart', 'deployment/web')
  let failures = 0
  for (let step = 0; step < 150; step++) {
    world = run(world, world.now + 100)
    if (visitShop(world).outcome !== 'shop') failures++
  }
  return failures
}

test('a rollout loses visits until web has a probe and a preStop hook', () => {
  expect(failuresInRollout(openShop())).toBeGreaterThan(0)
  expect(failuresInRollout(shopAfter('releases'))).toBe(0)
})
