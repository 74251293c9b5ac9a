import { expect, test } from 'vitest'
import '../../parts/index.ts'
import { runTrafficCheck } from './traffic/fixtures.ts'

const REPLACED = "pods.all(p, !(p.metadata.uid in at('change', pods.map(old, old.metadata.uid))))"
const RESTART = { run: 'kubectl rollout restart deploy/web' }
const SCALE = { run: 'kubectl scale deploy/web --replicas=3' }

const checked = (action, expectation, earlier = []) =>
  runTrafficCheck({
    steps: JSON.stringify([...earlier, { name: 'change', ...action }]),
    expect: JSON.stringify([expectation]),
  })

test.each([
  [RESTART, { eventually: REPLACED, after: 'change' }, 'held'],
  [SCALE, { eventually: REPLACED }, 'broken'],
  [{ fault: 'PodDeletion', target: 'app=web' }, { eventually: REPLACED, after: 'lastFault' }, 'broken'],
  [{ fault: 'PodDeletion', target: 'app=web', all: true }, { eventually: REPLACED }, 'held'],
  [SCALE, { always: "at('change', pods).all(old, pods.exists(p, p.metadata.uid == old.metadata.uid))" }, 'held'],
  [
    RESTART,
    { forEach: "at('change', pods)", always: 'pods.exists(p, p.metadata.uid == object.metadata.uid)' },
    'broken',
  ],
  [
    SCALE,
    { forEach: 'deployments', eventually: "pods.size() == at('change', pods.labelled(object).size()) + 1" },
    'held',
  ],
  [{ run: 'kubectl delete service web' }, { eventually: "at('change', answers('web:80') && ready) && !ready" }, 'held'],
  [RESTART, { eventually: "at('change', pods.labelled('app=wbe')).size() == 0" }, 'not reached'],
])('after %j, %j is %s', (action, expectation, verdict) => {
  const { verdicts, text } = checked(action, expectation)
  expect(verdicts, text).toEqual([verdict])
})

test('the value is that before the named step, and not that at the start of the run', () => {
  expect(checked({ run: 'date' }, { eventually: REPLACED }, [RESTART]).verdicts).toEqual(['broken'])
})

test.each([
  [{ always: "at('chnage', ready)" }, 'Did you mean "change"?'],
  [{ always: "at('cha' + 'nge', ready)" }, 'must be a constant'],
  [{ sometimes: "at('change', ready)" }, 'after: change'],
  [{ always: "at('change', pods).all(p, p.status.phase != 'Faild')" }, '"Failed"'],
])('%j is an error', (expectation, words) => {
  const { verdicts, text } = checked(RESTART, expectation)
  expect(verdicts).toEqual([])
  expect(text).toContain(words)
})
