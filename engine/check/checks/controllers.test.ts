import { expect, test } from 'vitest'
import '../../parts/index.ts'
import { controllerFailure, missingControllers, usesOnlyBundledControllers } from './controllers.ts'

const locate = () => ({ place: { file: 'check.yaml', line: 1, column: 1 } })
const controllers = { names: ['descheduler', 'backup'], bundled: ['descheduler'] }

test.each([
  ['backup', { controllers }, []],
  ['bakcup', { controllers }, [{ canLoad: true, suggestion: 'backup' }]],
  ['backup', {}, [{ canLoad: false }]],
])('the controller %s must be loaded', (name, environment, causes) => {
  expect(missingControllers({ controllers: [name] }, environment, locate).map(({ cause }) => cause)).toMatchObject(
    causes,
  )
})

test('only the exception of a controller becomes a finding', () => {
  expect(controllerFailure(Object.assign(new Error('oops'), { name: 'ControllerError' }), locate).cause).toEqual({
    type: 'controller-threw',
    error: 'oops',
  })
  expect(() => controllerFailure(new Error('other'), locate)).toThrow('other')
  expect(() => controllerFailure({ name: 'ControllerError' }, locate)).toThrow()
})

test.each([
  ['descheduler', true],
  ['backup', false],
])('the browser can replay a run with %s: %s', (name, expected) => {
  expect(usesOnlyBundledControllers({ controllers: [name] }, { controllers })).toBe(expected)
})
