import { expect, test } from 'vitest'
import { splitModule } from './split-module.ts'

const CODE = `
import { basename } from 'node:path'
const GREETING = 'hello'
const seen = []
function greet(path) { seen.push(path); return GREETING + ' ' + basename(path) }
const prefixed = (name) => 'the ' + name
const nameOf = (name) => prefixed(name)
export const controller = { name: nameOf('greeter'), seen, reconcile: greet }
export const greetIfNamed = (path) => path && greet(path)
`

const urlOf = (code) => `data:text/javascript,${encodeURIComponent(code)}`

async function evaluate(common) {
  const stub = 'export const $loaded = []; const $stub = (index) => (...args) => $loaded[index](...args);'
  const url = urlOf(stub + splitModule(CODE, '', common).front)
  const front = await import(url)
  const loadBack = async () => front.$loaded.push(...(await import(urlOf(splitModule(CODE, url, common).back))).default)
  return { ...front, loadBack }
}

test('the front lacks the values and the imports that only functions need', () => {
  expect(splitModule(CODE, '', []).front).not.toMatch(/hello|node:path/)
})

test('a value is complete at once, its functions work with the back, and both halves share it', async () => {
  const { controller, loadBack } = await evaluate([])
  expect(controller.name).toBe('the greeter')
  expect(() => controller.reconcile('a/b')).toThrow()
  await loadBack()
  expect(controller.reconcile('a/b')).toBe('hello b')
  expect(controller.seen).toEqual(['a/b'])
})

test('a common function needs the back only when it calls another one', async () => {
  const { greetIfNamed, loadBack } = await evaluate(['greetIfNamed'])
  expect(greetIfNamed('')).toBe('')
  expect(() => greetIfNamed('a/b')).toThrow()
  await loadBack()
  expect(greetIfNamed('a/b')).toBe('hello b')
})

test('a common function that was renamed is an error', () => {
  expect(() => splitModule(CODE, 'greeter.ts', ['gone'])).toThrow('greeter.ts has no function gone')
})
