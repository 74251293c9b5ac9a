/** The small components that the site shares with the reports. */
import { h } from 'preact'
import { renderToString } from 'preact-render-to-string'
import { expect, test } from 'vitest'
import { Legend, stepArea, stepLine } from './chart.ts'
import { ActClock } from './drawing/acts/act-clock.ts'
import { ObjectCard } from './object-card.ts'

test('a line of steps is joined, and an area leaves out its empty spans', () => {
  const spans = [
    { from: 0, to: 5, y: 9 },
    { from: 5, to: 8, y: 3 },
  ]
  expect(stepLine(spans, ({ y }) => y)).toBe('M0 9H5V3H8')
  expect(
    stepArea(
      spans,
      () => 9,
      ({ y }) => y,
    ),
  ).toBe('M5 9V3H8V9Z')
})

test('a legend has a sample of each line and area, and a value only where there is one', () => {
  const entries = [
    ['line', 'ready', 0],
    ['area', 'old'],
  ]
  expect(renderToString(h(Legend, { entries }))).toMatch(/M0 6H16.*ready<b>0<\/b>.*M1 1H15.*old<\/li>/)
})

test('a card has only the classes and parts that it is given', () => {
  const cardOf = (props, ...children) =>
    renderToString(h(ObjectCard, { kind: 'Pod', name: 'web', ...props }, ...children))
  expect(cardOf({})).toMatch(/"object-card tone-neutral".*Pod<\/span><\/div>.*web<\/div><\/div>$/)
  expect(cardOf({ isMissing: true, shape: 'round', status: 'gone' }, 'x')).toMatch(
    /is-missing round".*<b>gone.*details">x/,
  )
})

test.each([
  [{}, 3000, true, '0:02 since the start'],
  [{ input: 'Scale' }, 1500, true, '0:00.012 after “Scale”'],
  [{ input: 'Scale', isNewRun: true }, 1500, false, '0:00 in a new cluster with “Scale”'],
])(
  'the clock counts from the input %j, and is precise only during an act in the first second',
  (props, now, isActing, text) => {
    const activity = { now, isActing, steps: [{ acts: [{ at: 1012 }] }] }
    expect(
      renderToString(h(ActClock, { language: 'en', origin: 1000, activity, ...props })).replace(/<[^>]*>/g, ''),
    ).toBe(text)
  },
)
