import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { parseFlags } from '../arguments/command.ts'
import { exercise } from './exercise.ts'

let folder: string

function run(...argv: string[]): { readonly code: unknown; readonly out: string } {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined)
  try {
    return { code: exercise.run(parseFlags(exercise, argv)), out: log.mock.calls.join('\n') }
  } finally {
    log.mockRestore()
  }
}

function edit(name: string, from: string, to: string): void {
  const text = readFileSync(join(folder, name), 'utf8')
  expect(text).toContain(from)
  writeFileSync(join(folder, name), text.replace(from, to))
}

const prove = () => run('test', folder, '--seeds', '1')

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'kubefold-exercise-'))
  run('new', folder)
})

afterEach(() => rmSync(folder, { recursive: true }))

test('a new exercise passes its tests, also with Windows line endings', () => {
  for (const name of ['en.mdx', 'solution.sh'])
    writeFileSync(join(folder, name), readFileSync(join(folder, name), 'utf8').replaceAll('\n', '\r\n'))
  expect(prove()).toEqual({ code: 0, out: expect.stringContaining('6 of 6 tests passed') })
})

test('a scene that is not as described gets the cause', () => {
  edit('scene/web.yaml', 'nginx:1.27', 'registry.example/shop/web:1')
  // These scripts would wait for ten minutes, because the image cannot be pulled.
  for (const name of ['solution.sh', 'alternatives/patch.sh'])
    edit(name, 'rollout status', 'rollout status --timeout=5s')
  expect(prove().out).toMatch(/scene\.verify: .* but must be 1\. .*registry\.example/)
})

test('a failing command is a warning, and fails the test with --strict unless it is marked', () => {
  const problem = 'solution.sh: kubectl get pod db | cat: stage 1 of it exits with 1.'
  edit('solution.sh', 'kubectl scale', 'kubectl get pod db | cat\nkubectl scale')
  expect(prove()).toEqual({ code: 0, out: expect.stringContaining(`warning: ${problem}`) })
  const proveStrictly = () => run('test', folder, '--seeds', '1', '--strict')
  expect(proveStrictly()).toEqual({ code: 1, out: expect.stringContaining(problem) })
  edit('solution.sh', '| cat', '| cat  # exit 1')
  expect(proveStrictly().code).toBe(0)
})

test('a final sleep is a warning, and fails the test with --strict', () => {
  const problem = 'solution.sh: ends with "sleep 20". Remove it'
  edit('solution.sh', '\nkubectl rollout status deployment/web', '; sleep 20  # for the Pods')
  expect(prove()).toEqual({ code: 0, out: expect.stringContaining(`warning: ${problem}`) })
  expect(run('test', folder, '--seeds', '1', '--strict')).toEqual({ code: 1, out: expect.stringContaining(problem) })
})

test('a wrong command line is rejected, and nothing is overwritten', () => {
  expect(() => run('new', folder)).toThrow('is not empty')
  expect(() => run('new', join(folder, 'solution.sh'))).toThrow('cannot write to')
  expect(() => run('tset', folder)).toThrow('Did you mean "test"?')
  expect(() => run('test')).toThrow('missing the folder')
  expect(() => run('test', join(folder, 'scene'))).toThrow(/exercise.yaml": it does not exist/)
})

test.each([
  ['exercise.yaml', 'message:', 'mesage:', 'tasks.scale.check: unknown field "mesage". Did you mean "message"?'],
  ['exercise.yaml', 'nodes: 2', 'nodes: two', 'world.nodes: expected number'],
  [
    'exercise.yaml',
    'nodes: 2',
    'addOns: [metric-server]',
    'world.addOns: unknown add-on "metric-server". Did you mean',
  ],
  ['exercise.yaml', 'scene/web.yaml', 'web.yaml', 'scene.apply: "web.yaml" does not exist'],
  [
    'exercise.yaml',
    '    check:',
    '    needs: [other]\n    check:',
    'tasks.scale.needs: "other" is not one of the tasks',
  ],
  ['exercise.yaml', '    check:', '    mode: answer\n    check:', 'tasks.scale.check: mode "answer" needs one of'],
  ['en.mdx', '  scale: Scale', '  scales: Scale', 'tasks: unknown task "scales"'],
  ['en.mdx', 'title: Scale a', 'title: Scale: a', 'line 2:'],
])('%s with %j changed to %j names the file and the field', (name, from, to, message) => {
  edit(name, from, to)
  expect(prove).toThrow(`${join(folder, name)}: ${message}`)
})

test.each([
  [
    'solution.sh',
    'deployment web',
    'deployment wbe',
    'solution.sh: task "scale" is not met with seed 1: The Deployment',
  ],
  [
    'exercise.yaml',
    'readyReplicas: 3',
    'readyReplicas: 1',
    'exercise.yaml: tasks.scale: met before the learner starts',
  ],
  ['mistakes/bare-pods.sh', 'not-three', 'differs', 'task "scale" fails with "not-three", not "differs"'],
  [
    'mistakes/bare-pods.sh',
    '# catches: scale\n',
    '',
    'bare-pods.sh: missing the line "# catches: TASK". Add it with the task that this script must fail: scale.',
  ],
  ['scene/web.yaml', 'replicas: 1', 'replica: 1', 'exercise.yaml: scene.apply: Error from server'],
  ['exercise.yaml', '  apply: [scene/web.yaml]\n', '', 'scene.files: add "scene/web.yaml"'],
  ['en.mdx', 'not-three:', 'other:', 'en.mdx: messages.not-three: missing'],
])('%s with %j changed to %j fails a test', (name, from, to, message) => {
  edit(name, from, to)
  expect(prove()).toEqual({ code: 1, out: expect.stringContaining(message) })
})

test('a mistake needs no message, but must still fail its task', () => {
  edit('mistakes/bare-pods.sh', '# message: not-three\n', '')
  expect(prove().code).toBe(0)
  edit('mistakes/bare-pods.sh', '# catches: scale\n', '# catches: scale\nkubectl scale deployment web --replicas=3\n')
  expect(prove()).toEqual({ code: 1, out: expect.stringContaining('task "scale" is met despite this mistake') })
})
