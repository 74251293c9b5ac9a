import { expect, test } from 'vitest'
import { pod, reference } from '../../../tests/diagnosis/faulty-cluster.ts'
import { type Cluster, cluster } from '../../index.ts'
import { rootOf } from '../model/chain.ts'
import type { Proposal, Step } from './proposal.ts'
import { faultKey, symptomSubjects } from './symptoms.ts'
import { type Baseline, faultsIn, type Verdict, verdictOn } from './verdict.ts'

const base = cluster({ nodes: 1 })

/** A step is a command or an object to apply. */
function after(start: Cluster, ...steps: readonly (string | object)[]): Cluster {
  const it = start.fork()
  for (const step of steps) {
    if (typeof step === 'string') expect(it.run(step), step).toMatchObject({ code: 0 })
    else it.apply(step)
  }
  return it
}

const WAIT = 'sleep 40'
const DELETE = 'kubectl delete pod web --now'
const WEB = reference('Pod', 'web')
const CONTAINER = ['spec', 'containers', 0]
const setting = (...path: readonly (string | number)[]): Step => ({ type: 'set', target: WEB, path, value: 'new' })
const NEW_IMAGE = [setting(...CONTAINER, 'image')]
const CURE = 'kubectl set image pod/web main=nginx:1.27'
const WRONG_PROBE = { readinessProbe: { httpGet: { port: 8080 }, periodSeconds: 2 } }

/** Judges `later` as the result of a proposal for the fault of Pod `web` in `start`. */
function verdict(start: Cluster, later: Cluster, proposal: Proposal = NEW_IMAGE, control = start): Verdict {
  const world = start.world()
  const chain = faultsIn(world, world, []).find((fault) => rootOf(fault).object?.name === 'web')!
  const subjects = symptomSubjects(world, { type: 'cluster' }, chain)
  const baseline: Baseline = { world, chain, subjects, faults: faultsIn(world, world, subjects) }
  const untreated = control.world()
  const keys = faultsIn(untreated, world, []).map((fault) => faultKey(untreated, fault))
  return verdictOn(baseline, proposal, later.world(), () => new Set(keys))
}

const misspelt = after(base, pod('web', {}, { image: 'ngnix' }), WAIT)
const cured = after(misspelt, CURE, WAIT)
const BROKEN_NEIGHBOUR = pod('other', {}, { image: 'ngnix' })

test('a cause that is gone is cured', () => expect(verdict(misspelt, cured)).toBe('cured'))

test('a cause that is still there has failed', () => expect(verdict(misspelt, misspelt)).toBe('failed'))

test('a Pod that is still starting proves nothing', () =>
  expect(verdict(misspelt, after(misspelt, DELETE, pod('web')))).toBe('undecided'))

test('a new fault elsewhere counts against the proposal, unless it also comes without it', () => {
  const later = after(cured, BROKEN_NEIGHBOUR, WAIT)
  expect(verdict(misspelt, later)).toBe('failed')
  expect(verdict(misspelt, later, NEW_IMAGE, after(misspelt, BROKEN_NEIGHBOUR, WAIT))).toBe('cured')
})

test('an old fault elsewhere does not count', () => {
  const start = after(misspelt, BROKEN_NEIGHBOUR, WAIT)
  expect(verdict(start, after(start, CURE, WAIT), NEW_IMAGE, base)).toBe('cured')
})

const probed = after(misspelt, DELETE, pod('web', {}, WRONG_PROBE), WAIT)

test('a fault that the cause has hidden is a further cause', () =>
  expect(verdict(misspelt, probed)).toBe('cause-removed'))

test.each([
  ['the field', [...CONTAINER, 'readinessProbe', 'httpGet', 'port']],
  ['a field around it', [...CONTAINER, 'readinessProbe']],
])('that fault counts against a proposal that has written %s', (_, path) =>
  expect(verdict(misspelt, probed, [...NEW_IMAGE, setting(...path)])).toBe('failed'),
)

test('a crash without a known reason proves nothing', () => {
  const crashing = pod('web', {}, { image: 'busybox:1.36', command: ['false'] })
  expect(verdict(misspelt, after(misspelt, DELETE, crashing, WAIT))).toBe('undecided')
})

test('a Pod that does not get as far as its probe cannot show that the probe is cured', () =>
  expect(verdict(probed, misspelt, [setting(...CONTAINER, 'readinessProbe')])).toBe('undecided'))
