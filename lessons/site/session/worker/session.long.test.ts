import { describe, expect, it } from 'vitest'
import { hashWorld } from '#engine/cluster/hash.ts'
import { openShared, sharedFrom } from '#engine/cluster/history.ts'
import { presetWorld } from '#engine/cluster/presets/presets.ts'
import { complete } from '#engine/cluster/terminal/completion.ts'
import { getObject } from '#engine/etcd/store.ts'
import { nextDue } from '#engine/std/agenda.ts'
import { sortedKeys } from '#engine/std/sorted.ts'
import { problemsOf } from '../../features/editor/problems.ts'
import { frameOf, initialSentState } from './frames.ts'
import {
  advance,
  advanceUntilIdle,
  applyAction,
  beginSession,
  branch,
  clockTarget,
  enter,
  fastForward,
  finishInput,
  press,
  redo,
  runUntilIdle,
  type Session,
  seek,
  setSpeed,
  stepOnce,
  undo,
} from './session.ts'
import '#engine/parts/index.ts'

const INITIAL_WORLD = presetWorld('two-nodes', 1)!
const begin = (): Session => beginSession('two-nodes', 1, INITIAL_WORLD)
const never = () => false

/** Advances time in slices of at most `maxFacts` facts. */
function passInSlices(session: Session, millis: number, maxFacts: number): Session {
  const until = session.history.world.now + millis
  let next = session
  while (next.history.world.now < until) {
    let count = 0
    next = advance(next, until, () => count++ >= maxFacts)
  }
  return next
}

const hashOf = ({ history }: Session): string => hashWorld(history.world)

describe('a session', () => {
  it.each([
    ['sleep 10m', 600_000],
    ['echo a; sleep 60; echo b', 60_000],
    ['sleep 5', 16],
    ['sleep 10m &', 16],
    ['sleep infinity', 16],
    ['sh -c date; sleep 3600', 16],
    ['sleep 1d', 16],
    ['timeout 5 sleep 10m', 16],
    ['while true; do sleep 60; done', 16],
  ])('during %s, 16 ms of real time advance the clock by %i ms', (line, millis) => {
    for (const terminal of ['main', 'second'] as const)
      expect(clockTarget(enter(begin(), [line], terminal), 16) - INITIAL_WORLD.now).toBe(millis)
  })

  it('fast-forwards by the whole duration, even when the cluster is idle', () => {
    const { history, settling } = advanceUntilIdle(fastForward(begin(), 45_000), never)
    expect([history.world.now - INITIAL_WORLD.now, settling]).toEqual([45_000, undefined])
  })

  it('reaches the same world with any slice size, and through a share link', () => {
    const play = (maxFacts: number) =>
      passInSlices(
        enter(passInSlices(enter(begin(), ['kubectl apply -f web.yaml']), 3000, maxFacts), [
          'kubectl scale deployment web --replicas=1',
        ]),
        9000,
        maxFacts,
      )
    const once = play(1)
    expect(hashOf(play(7))).toBe(hashOf(once))
    expect(hashOf(play(1000))).toBe(hashOf(once))
    expect(hashWorld(openShared(sharedFrom(once.history), INITIAL_WORLD).world)).toBe(hashOf(once))
  })

  it('pauses in the state that a share link replays, wherever the time slice ended', () => {
    const started = enter(begin(), ['kubectl apply -f web.yaml'])
    for (let facts = 1; facts < 60; facts += 3) {
      let count = 0
      const sliced = advance(started, started.history.world.now + 9000, () => count++ >= facts)
      const paused = setSpeed(sliced, 0)
      expect(hashWorld(openShared(sharedFrom(paused.history), INITIAL_WORLD).world)).toBe(hashOf(paused))
    }
  })

  it('holds pasted lines until a remote command has ended', () => {
    const [node] = sortedKeys(INITIAL_WORLD.machines)
    const pasted = enter(begin(), [`ssh ${node} sleep 2`, 'kubectl create configmap next'])
    const { world } = advance(pasted, INITIAL_WORLD.now + 3000, never).history
    expect(getObject(world.server.store, 'configmaps', 'default/next')).toBeDefined()
  })

  it('records a fetched URL with its command, shares it in links, and undoes both together', () => {
    const url = 'https://example.com/one.yaml'
    const body = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: one}\n'
    const fetched = applyAction(begin(), { type: 'url/fetched', url, response: { code: 200, body } })
    const applied = enter(fetched, [`kubectl create -f ${url}`])
    expect(hashOf(undo(applied))).toBe(hashWorld(INITIAL_WORLD))
    const { world } = openShared(sharedFrom(applied.history), INITIAL_WORLD)
    expect(getObject(world.server.store, 'configmaps', 'default/one')).toBeDefined()
    expect(hashWorld(world)).toBe(hashOf(applied))
  })

  it('undoes and redoes one action at a time, even at the same instant', () => {
    const one = enter(begin(), ['kubectl run one --image=nginx'])
    const two = enter(one, ['kubectl run two --image=nginx'])
    expect(hashOf(undo(two))).toBe(hashOf(one))
    expect(hashOf(undo(undo(two)))).toBe(hashWorld(INITIAL_WORLD))
    expect(hashOf(redo(undo(two)))).toBe(hashOf(two))
  })

  it('views the past without changing it, and branches from there', () => {
    const later = advance(enter(begin(), ['kubectl run one --image=nginx']), INITIAL_WORLD.now + 5000, never)
    const looking = seek(later, INITIAL_WORLD.now)
    expect(hashWorld(looking.viewedWorld)).not.toBe(hashOf(later))
    expect(hashOf(looking)).toBe(hashOf(later))
    expect(branch(looking).history.world.now).toBe(INITIAL_WORLD.now)
  })

  it('queues pasted lines until the previous command ends', () => {
    const pasted = enter(begin(), ['sleep 2', 'echo done'])
    expect(pasted.waiting).toEqual([{ terminal: 'main', line: 'echo done' }])
    expect(advance(pasted, INITIAL_WORLD.now + 3000, never).waiting).toEqual([])
  })

  it('steps one fact and names it', () => {
    const before = enter(begin(), ['kubectl run one --image=nginx'])
    const after = stepOnce(before)
    expect(after.history.world.factCount).toBe(before.history.world.factCount + 1)
    expect(after.stepped).toMatch(/^\w+\/\w+/)
  })
})

const linesOf = ({ history }: Session) => history.actions.map(({ fact }) => fact.line ?? fact.type)
const isBetweenFacts = ({ history: { world } }: Session) => nextDue(world.agenda) <= world.now
const passing = (session: Session, millis: number) => advance(session, session.history.world.now + millis, never)

describe('queued lines', () => {
  const queued = () => enter(enter(begin(), ['sleep 5', 'echo main']), ['sleep 5', 'echo second'], 'second')

  it('are discarded by an interrupt in their own terminal only', () => {
    expect(press(queued(), 'interrupt').waiting).toEqual([{ terminal: 'second', line: 'echo second' }])
    expect(press(queued(), 'endOfInput').waiting).toHaveLength(2)
  })

  it('do not include a single line for a busy terminal, unless that already has a queue', () => {
    const busy = enter(enter(begin(), ['sleep 5']), ['sleep 5', 'echo second'], 'second')
    expect(linesOf(enter(busy, ['one'])).at(-1)).toBe('one')
    expect(enter(busy, ['one', 'two']).waiting).toHaveLength(3)
    expect(enter(busy, ['one'], 'second').waiting).toHaveLength(2)
  })

  it('go at once to a command that reads its input', () =>
    expect(enter(begin(), ['cat', 'one', 'two']).waiting).toEqual([]))

  it('wait for a fast-forward only if they are entered during it, and a change of speed releases them', () => {
    const held = enter(fastForward(begin(), 6000), ['true'])
    expect([linesOf(held), linesOf(setSpeed(held, 1))]).toEqual([[], ['true']])
    expect(enter(fastForward(enter(begin(), ['sleep 5']), 6000), ['true']).waiting).toHaveLength(1)
    expect(passing(fastForward(queued(), 6000), 5500).waiting).toEqual([])
    expect(linesOf(enter(runUntilIdle(begin()), ['true']))).toEqual(['true'])
  })

  it('are waited for no longer than they need, and for at most five minutes', () => {
    const waited = (line) => finishInput(enter(begin(), [line, 'true'])).history.world.now - INITIAL_WORLD.now
    expect([waited('sleep 5'), waited('sleep 301')]).toEqual([5000, 300_000])
  })

  it('are marked if they are entered in a pause', () => {
    const inPause = (speed) => enter(setSpeed(begin(), speed), ['true']).history.actions[0].fact.inPause
    expect([inPause(0), inPause(1)]).toEqual([true, undefined])
  })
})

describe('the time controls', () => {
  it('run until ten seconds have passed without a write', () => {
    let session = runUntilIdle(enter(begin(), ['sleep 5; kubectl create configmap a']))
    let lastWrite = INITIAL_WORLD.now
    while (session.settling) {
      const { revision } = session.history.world.server.store
      let facts = 0
      session = advanceUntilIdle(session, () => facts++ > 0)
      if (session.history.world.server.store.revision !== revision) lastWrite = session.history.world.now
    }
    expect(lastWrite).toBeGreaterThanOrEqual(INITIAL_WORLD.now + 5000)
    expect(session.history.world.now).toBe(lastWrite + 10_000)
  })

  it('finish the instant only when a running cluster is paused', () => {
    const running = enter(begin(), ['kubectl apply -f web.yaml'])
    const sliced = Array.from({ length: 20 }).reduce(
      (found) => (isBetweenFacts(found) ? found : stepOnce(found)),
      running,
    )
    const moves = (from, to) => setSpeed({ ...sliced, speed: from }, to).history !== sliced.history
    expect([moves(1, 0), moves(0, 0), moves(1, 2)]).toEqual([true, false, false])
  })

  it('keep showing the past while an action changes the present, until the present is sought', () => {
    const viewing = enter(seek(passing(begin(), 1000), INITIAL_WORLD.now), ['true'])
    expect(viewing.viewedWorld.now).toBe(INITIAL_WORLD.now)
    for (const at of [undefined, INITIAL_WORLD.now + 1000]) expect(seek(viewing, at).viewedTime).toBeUndefined()
  })

  it('do nothing if there is nothing to undo, redo or branch from', () => {
    const session = begin()
    for (const control of [undo, redo, branch]) expect(control(session) === session).toBe(true)
  })

  it('undo an action at the fact before it, and keep the earlier ones of that instant', () => {
    const one = stepOnce(enter(passing(begin(), 1000), ['kubectl run one --image=nginx']))
    expect(hashOf(undo(passing(enter(one, ['true']), 1000)))).toBe(hashOf(one))
  })
})

describe('a catch-up', () => {
  const catchingUp = (): Session => ({
    ...passing(enter(begin(), ['echo step']), 1000),
    catchUp: { from: begin().history },
  })

  it("holds the user's lines, and allows no branch", () => {
    const session = seek(enter(catchingUp(), ['true']), INITIAL_WORLD.now)
    expect([linesOf(session), branch(session) === session]).toEqual([['echo step'], true])
  })

  it('is cancelled by an interrupt, which keeps only the files that were written meanwhile', () => {
    const saved = applyAction(catchingUp(), { type: 'file/saved', terminal: 'main', path: '/home/learner/a', text: '' })
    const imported = applyAction(saved, { type: 'files/imported', terminal: 'main', files: [{ path: 'b', text: '' }] })
    const cancelled = press(press(imported, 'endOfInput'), 'interrupt')
    expect([linesOf(cancelled), cancelled.catchUp]).toEqual([['file/saved', 'files/imported'], undefined])
  })
})

describe('a frame', () => {
  it('holds only what is new', () => {
    const [first, sent] = frameOf(begin(), initialSentState(INITIAL_WORLD.server.store.revision))
    expect(first.scene?.nodes).toHaveLength(2)
    const [second] = frameOf(begin(), sent)
    expect(second.scene).toBeUndefined()
    expect(second.printed).toBeUndefined()
  })

  it('reprints the terminal after its output was undone', () => {
    const typed = enter(begin(), ['echo one'])
    const [, sent] = frameOf(typed, initialSentState(0))
    const [frame] = frameOf(enter(undo(typed), ['echo two']), sent)
    expect(frame.printed?.replacesOutput).toBe(true)
    expect(frame.printed?.pieces.map(({ text }) => text).join('')).toBe('~$ echo two\ntwo\n')
  })
})

describe('completion', () => {
  it('knows commands, verbs, live names and files', () => {
    const { history } = advance(enter(begin(), ['kubectl run solo --image=nginx']), INITIAL_WORLD.now + 2000, never)
    expect(complete(history.world, 'kubec').candidates).toEqual(['kubectl'])
    expect(complete(history.world, 'kubectl descr').candidates).toEqual(['describe'])
    expect(complete(history.world, 'kubectl get pod s').candidates).toEqual(['solo'])
    expect(complete(history.world, 'kubectl apply -f gue').candidates).toEqual(['guestbook.yaml'])
    expect(complete(history.world, 'cat web.yaml | gre').candidates).toEqual(['grep'])
  })
})

describe('problems of a manifest', () => {
  const problemsIn = (text, language = 'en', path = 'pod.yaml') => problemsOf(INITIAL_WORLD, { path, text }, language)

  it.each([
    ['chart/values.yaml', 'replicaCount: 2\nkind: Deployment\n'],
    ['chart/Chart.yaml', 'apiVersion: v2\nname: shop\nversion: 0.1.0\n'],
    ['chart/templates/pod.yaml', 'apiVersion: v1\nkind: Pod\n{{- if .Values.named }}\nmetadata: {}\n{{- end }}\n'],
    ['kustomization.yaml', 'kind: Kustomization\nresources:\n- pod.yaml\n'],
    ['production.yaml', 'replicaCount: 2\n'],
    ['patch.yaml', '- op: remove\n  path: /spec/replicas\n'],
  ])('are not reported in %s, which is no manifest', (path, text) => expect(problemsIn(text, 'en', path)).toEqual([]))

  it('include invalid YAML in any file', () =>
    expect(problemsIn('image:\n\ttag: v1\n', 'en', 'values.yaml')).toMatchObject([{ line: 2 }]))

  it('are reported on the offending line, in the language of the page', () => {
    const text = 'apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\nspec:\n  containers:\n  - name: a\n    imge: nginx\n'
    expect(problemsIn(text, 'en')).toEqual([
      {
        line: 8,
        message: 'There is no field `imge` in `spec.containers[0]`; there is one named `image`. Write `image`.',
      },
    ])
    expect(problemsIn('kind: Pod\n', 'zh-cn')).toEqual([
      { line: 1, message: expect.stringContaining('缺少 `apiVersion`') },
    ])
    expect(problemsIn(`${text.replace('imge', 'image')}---\nkind: [\n`, 'en')[0]?.line).toBeGreaterThanOrEqual(10)
  })
})

describe('finishing the input', () => {
  it('enters the lines that wait behind a running command', () => {
    const pasted = enter(begin(), ['sleep 60', 'kubectl create namespace shop'])
    expect(pasted.waiting).toHaveLength(1)
    expect(finishInput(pasted).history.actions).toHaveLength(2)
  })

  it('gives up behind an endless command', () => {
    expect(finishInput(enter(begin(), ['sleep infinity', 'true'])).waiting).toMatchObject([{ line: 'true' }])
  })
})
