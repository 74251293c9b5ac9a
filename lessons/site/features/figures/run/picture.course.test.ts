/** A figure that shows a picture. */
import { expect, test } from 'vitest'
import '#engine/parts/index.ts'
import { readFigure } from '../file/read.ts'
import { loadPictureData } from '../picture-data.ts'
import type { Command } from '../protocol.ts'
import { applyCommand, startFigure } from './commands.ts'
import { frameOf } from './frame.ts'

await loadPictureData('gates')

const FIGURE = {
  apiVersion: 'kubefold/v1',
  kind: 'Figure',
  title: 'Gates',
  warmUp: '1s',
  duration: '125ms',
  show: { picture: { name: 'gates', live: false, pace: '250ms' } },
  settings: [
    {
      name: 'request',
      label: 'Request',
      pictureOption: 'command',
      options: ['kubectl get pods', 'kubectl get pods --as=jane'],
    },
  ],
  buttons: [
    {
      name: 'create',
      label: 'Create',
      picture: { command: 'kubectl create configmap a' },
      undo: { label: 'Undo', steps: [] },
    },
  ],
}

const read = (fields: object) => readFigure(JSON.stringify({ ...FIGURE, ...fields }))

function frameAfter(commands: readonly Command[], fields: object = {}) {
  const result = read(fields)
  if (typeof result === 'string') throw new Error(result)
  return frameOf(commands.reduce(applyCommand, startFigure(result.figure)))
}

const AS_JANE: Command = { type: 'choose', control: 'request', option: 1 }
const CREATE: Command = { type: 'press', control: 'create' }
const ticks = (count: number): readonly Command[] => Array(count).fill({ type: 'tick' })

test('a setting sets an option, and a button overrides it until it is undone', () => {
  const codes = [[], [AS_JANE], [AS_JANE, CREATE], [AS_JANE, CREATE, CREATE]].map(
    (inputs) => frameAfter(inputs).measures['picture.code'],
  )
  expect(codes).toEqual([200, 403, 201, 403])
})

test('the stages start again after an input, and the figure ends only with the last one', () => {
  const states = [0, 2, 5, 6].map((count) => frameAfter([...ticks(20), AS_JANE, ...ticks(count)]))
  expect(states.map(({ picture }) => picture!.stage)).toEqual([0, 1, 2, 3])
  expect(states.map(({ isFinished }) => isFinished)).toEqual([false, false, false, true])
})

test('a picture can repeat, or show only its last stage', () => {
  const stageWith = (picture: object, count: number) =>
    frameAfter(ticks(count), { show: { picture: { ...FIGURE.show.picture, ...picture } } }).picture!.stage
  expect([stageWith({}, 22), stageWith({ repeat: true }, 22), stageWith({ pace: '0s' }, 0)]).toEqual([7, 0, 7])
})

const numbers = (count: number): string => Array.from({ length: count }, (_, index) => index).join()

test.each([
  ['timeline', { lanes: numbers(13) }, 'the option "lanes" lists 13 items. List at most 12.'],
  ['applied-fields', { fields: 'a'.repeat(2001) }, 'the option "fields" has 2001 characters'],
  ['packet-path', { bytes: 1e9 }, 'the option "bytes" cannot be "1000000000"'],
  ['packet-path', { focus: 'bridges' }, 'the option "focus" cannot be "bridges". Use one of: bridge, host'],
  ['rbac', { focus: 'pods' }, 'the option "focus" does not apply to the picture rbac'],
])('a wrong option of %s is refused wherever it is set (%#)', (name, options, problem) => {
  const [[pictureOption, value]] = Object.entries(options)
  const problems = read({
    show: { picture: { name, options } },
    settings: [{ name: 'one', label: 'One', pictureOption, options: [{ label: 'None' }, value] }],
    buttons: [{ name: 'two', label: 'Two', picture: options }],
  })
  for (const place of ['show.picture.options', 'settings[0].options[1]', 'buttons[0].picture'])
    expect(problems).toContain(`${place}: ${problem}`)
})

test('mistakes are named', () => {
  expect(read({ show: {} })).toContain('settings[0]: it sets options of a picture, but the figure shows none')
  expect(read({ show: { picture: { name: 'gates', options: { comand: 'x' } } } })).toContain('comand')
  expect(() => frameAfter([], { counters: [{ measure: 'picture.cod', label: 'Code' }] })).toThrow(
    'there is no measure "picture.cod"',
  )
})
