/** The keys of the slider, and where the cursor stands. */
import { h } from 'preact'
import { renderToString } from 'preact-render-to-string'
import { expect, test } from 'vitest'
import { brokenRun, runWith } from './fixtures.ts'
import { sliderAttributes } from './slider.ts'
import { useCursor } from './use-cursor.ts'

test.each([
  [{ key: 'ArrowLeft' }, ['prevented', -1]],
  [{ key: 'PageUp' }, ['prevented', 10]],
  [{ key: 'Tab' }, []],
  ...['altKey', 'metaKey', 'ctrlKey'].map((modifier) => [{ key: 'End', [modifier]: true }, []]),
])('on the slider, %j leads to %j', (keys, expected) => {
  const calls = []
  sliderAttributes({ step: (steps) => calls.push(steps) }, 0, '').onKeyDown({
    ...keys,
    preventDefault: () => calls.push('prevented'),
  })
  expect(calls).toEqual(expected)
})

test('the slider follows the pointer only after it was pressed', () => {
  const positions = []
  const captured = new Set()
  const currentTarget = {
    setPointerCapture: (id) => captured.add(id),
    hasPointerCapture: (id) => captured.has(id),
    getBoundingClientRect: () => ({ left: 100, width: 200 }),
  }
  const { onPointerDown, onPointerMove } = sliderAttributes({ toPosition: (to) => positions.push(to) }, 0, '')
  onPointerMove({ currentTarget, pointerId: 1, clientX: 110 })
  onPointerDown({ currentTarget, pointerId: 1, clientX: 150 })
  onPointerMove({ currentTarget, pointerId: 1, clientX: 200 })
  expect(positions).toEqual([25, 50])
})

function cursorOf(props) {
  const cursors = []
  renderToString(h(() => void cursors.push(useCursor(props)), {}))
  return cursors[0]
}

test.each([
  [{}, { frame: 1, moment: 1, previous: 0, now: 300_000 }],
  [{ frame: 0 }, { frame: 0, moment: 0, previous: -1, now: 0 }],
  [{ frame: 9 }, { frame: 3, moment: 2, previous: 2, now: 600_000 }],
  [
    { run: runWith({ times: [0, 1000, 600_000] }), before: brokenRun() },
    { frame: 1, instant: 300_000 },
  ],
  [{ run: runWith({ times: [0, 1000, 600_000] }), before: brokenRun(), frame: 0 }, { instant: 0 }],
])('the cursor opens at the violation, or where it is told to (%#)', (props, expected) => {
  expect(cursorOf({ run: brokenRun(), ...props })).toMatchObject(expected)
})

test('a move is reported only if it changes the frame', () => {
  const frames = []
  const cursor = cursorOf({ run: brokenRun(), onFrame: (frame) => frames.push(frame) })
  for (const moment of [0, 2, 3]) cursor.toMoment(moment)
  cursor.toFrame(9)
  cursor.toTime(300_500)
  expect(frames).toEqual([0, 3, 2])
})
