import { expect, test } from 'vitest'
import {
  ACT_MILLIS,
  advanced,
  delayOfNext,
  isBehind,
  movedTo,
  NO_PLAYBACK,
  nextAct,
  type Playback,
  previousAct,
  withCues,
} from './playback.ts'

/** A capital letter is an act, and a small one is a scene in which time has only passed. */
const cuesOf = (scenes: string) => [...scenes].map((scene) => ({ scene, isAct: scene < 'a' }))

const showing = (scenes: string, scene: string, now = 0): Playback<string> =>
  movedTo(withCues(NO_PLAYBACK, cuesOf(scenes)), scenes.indexOf(scene), now)

const sceneOf = ({ cues, position }: Playback<string>) => cues[position]?.scene

test('the first cue is due at once, even if it is an act', () => {
  expect(sceneOf(advanced(withCues(NO_PLAYBACK, cuesOf('AB')), 0))).toBe('A')
})

test('an act waits until the one before it has been read', () => {
  const playback = showing('ABc', 'A', 1000)
  expect(delayOfNext(playback, 1200)).toBe(ACT_MILLIS - 200)
  expect(sceneOf(advanced(playback, 999 + ACT_MILLIS))).toBe('A')
  expect(sceneOf(advanced(playback, 1000 + ACT_MILLIS))).toBe('B')
  expect(delayOfNext(playback, 60_000)).toBe(0)
})

test('time passes right after an act, and that neither shortens nor prolongs the wait of the next act', () => {
  const playback = advanced(showing('AbC', 'A'), 100)
  expect(sceneOf(playback)).toBe('b')
  expect(delayOfNext(playback, 100)).toBe(ACT_MILLIS - 100)
})

test('the last cue stays', () => {
  expect(isBehind(showing('Ab', 'A'))).toBe(true)
  expect(isBehind(showing('Ab', 'b'))).toBe(false)
  expect(sceneOf(advanced(showing('Ab', 'b'), 60_000))).toBe('b')
})

test('new cues keep the present one, those that follow it, and the earlier acts', () => {
  const playback = withCues(showing('AbCdeF', 'd'), cuesOf('g'))
  expect(playback.cues).toEqual(cuesOf('ACdeFg'))
  expect(sceneOf(playback)).toBe('d')
  expect(sceneOf(withCues(showing('Ab', 'A'), cuesOf('c')))).toBe('A')
})

test('a long run keeps only its latest forty acts', () => {
  const playback = withCues(showing(`${'A'.repeat(60)}${'B'.repeat(40)}c`, 'c'), [])
  expect(playback.cues).toEqual(cuesOf(`${'B'.repeat(40)}c`))
})

test.each([
  ['A', -1, 2],
  ['b', 0, 2],
  ['C', 0, 3],
  ['D', 2, -1],
  ['e', 3, -1],
])('from %s, the steps lead back to %i and on to %i', (scene, previous, next) => {
  expect(previousAct(showing('AbCDe', scene), () => false)).toBe(previous)
  expect(nextAct(showing('AbCDe', scene))).toBe(next)
})

test('a step back skips the act that is still in view', () => {
  expect(previousAct(showing('ABc', 'c'), () => true)).toBe(0)
  expect(previousAct(showing('ABc', 'B'), () => true)).toBe(0)
  expect(previousAct(showing('Ab', 'b'), () => true)).toBe(-1)
  expect(previousAct(NO_PLAYBACK, () => true)).toBe(-1)
})
