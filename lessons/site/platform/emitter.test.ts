import { expect, test } from 'vitest'
import { emitter } from './emitter.ts'

test('each listener hears the events in order, until it leaves', () => {
  const { on, emit } = emitter<[string, number]>()
  const heard: string[] = []
  const leave = on((name, count) => heard.push(`first ${name} ${count}`))
  on((name) => heard.push(`second ${name}`))
  emit('a', 1)
  leave()
  emit('b', 2)
  expect(heard).toEqual(['first a 1', 'second a', 'second b'])
})
