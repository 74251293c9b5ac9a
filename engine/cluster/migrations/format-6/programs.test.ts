import { expect, test } from 'vitest'
import { kubectlError } from '../../../kubectl/errors.ts'
import { parseScript } from '../../../shell/parse.ts'
import { toFormat6 } from './migrate.ts'

const migrated = (state: unknown) => (toFormat6({ state }) as { state: unknown }).state

test('every node of a parsed script is migrated, including the bodies of loops and functions', () => {
  const script = parseScript(
    'is() { for ((i = 0; i < 2; i++)); do case $i in 0) (echo "$(date)" $((i))) ;; esac; done; }; if [[ a ]]; then for x in a; do is; done; fi',
  )
  const old = JSON.stringify(script)
    .replace(/"kind":"(?!length|slice)([a-z]+)"/g, '"is":"$1"')
    .replace('"nextCondition"', '"again"')
  expect(old).toContain('"is":"function"')
  expect(migrated(JSON.parse(old))).toEqual(script)
})

test('a waiting kubectl command keeps its cursor and its errors', () => {
  const error = { refused: true, by: 'kubectl', message: 'timed out', exit: 1 }
  const place = { path: '/api/v1/pods', name: 'web', seen: '7' }
  const refusals = [{ refused: true, by: 'several', refusals: [error] }]
  const waiting = { next: [], condition: 0, place, until: 5, refusals, visited: 1 }
  expect(
    migrated({ input: '', isOver: true, running: { argv: [], progress: { waiting }, lookAgainAfter: 200 } }),
  ).toEqual({
    input: '',
    isStdinClosed: true,
    running: {
      argv: [],
      resumeAfter: 200,
      progress: {
        waiting: {
          next: [],
          condition: 0,
          cursor: { path: '/api/v1/pods', name: 'web', resourceVersion: '7' },
          until: 5,
          errors: [{ isKubectlError: true, origin: 'aggregate', errors: [kubectlError('timed out')] }],
          visited: 1,
        },
      },
    },
  })
})

test("the body of a request is the user's, whatever its keys", () => {
  const request = { body: { is: 'text', text: 'a', quoted: true } }
  expect(migrated(request)).toEqual(request)
})

test('a configured nginx keeps the directives in its blocks, and their arguments', () => {
  const configuration = (key: string) => {
    const directive = { name: 'return', args: ['200', '{"a":[],"inside":[]}'], [key]: [], at: 'nginx.conf:2' }
    return JSON.stringify([{ name: 'server', args: [], [key]: [directive], at: 'nginx.conf:1' }])
  }
  expect(migrated(configuration('inside'))).toBe(configuration('children'))
})

test('the prompt of redis-cli keeps its server', () => {
  const address = { server: 'cache', port: 6379 }
  expect(migrated({ ...address, words: [] })).toEqual({ ...address, args: [] })
})

test("a shell's local variables and aliases keep their names", () => {
  const shell = { locals: { path: null, name: null, seen: { value: '1' } }, aliases: { input: 'cat', isOver: 'true' } }
  expect(migrated(shell)).toEqual(shell)
})
