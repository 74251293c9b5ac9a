/** The feedback of `keep` names the field that changed. */
import { expect, test } from 'vitest'
import '../parts/index.ts'
import { lazy } from '../std/cache.ts'
import { type Exercise, readExercise } from './exercise.ts'
import type { CheckFailure } from './grade.ts'
import { checkKept } from './kept.ts'
import { formatCheckMessage } from './messages.ts'
import { beginExercise, typeLine } from './setup.ts'

const exercise = readExercise(`id: test/kept
world: { nodes: 1 }
scene: { command: kubectl create deployment web --image=nginx:1.27 --port=80 --replicas=0 }
tasks:
  only:
    check: { object: { resource: nodes, name: node-1 } }
    keep: [{ object: { resource: deployments.apps, name: web }, paths: [spec.template] }]
`) as Exercise
const initial = lazy(() => beginExercise(exercise, {}))

const failureAfter = (line: string): CheckFailure =>
  checkKept(initial(), typeLine(initial(), line), exercise.tasks[0]!.keep)!.failure

const CONTAINER = 'spec.template.spec.containers[name=nginx]'
const RESTARTED = 'spec.template.metadata.annotations["kubectl.kubernetes.io/restartedAt"]'
const added = (path: string): string => `\`${path}\` was added, which the task does not allow. Remove it.`
const patch = (op: string, path: string, value?: unknown): string =>
  `kubectl patch deployment web --type=json -p '${JSON.stringify([{ op, path: `/spec/template/spec/containers/${path}`, value }])}'`

test.each([
  ['kubectl rollout restart deployment web', added(RESTARTED)],
  [
    'kubectl set image deployment web nginx=nginx:1.28',
    'the image of the container `nginx` must stay as it was. Change it back to nginx:1.27.',
  ],
  [patch('add', '0/livenessProbe', { tcpSocket: { port: 80 } }), added(`${CONTAINER}.livenessProbe`)],
  [patch('add', '0', { name: 'first', image: 'busybox' }), added('spec.template.spec.containers[name=first]')],
  [
    patch('replace', '0/ports/0/containerPort', 81),
    `\`${CONTAINER}.ports[0].containerPort\` must stay as it was. Change it back to 80.`,
  ],
  [patch('replace', '0/name', 'other'), `\`${CONTAINER}\` must stay as it was. Undo your change to it.`],
])('%s', (line, message) => {
  const { says, facts } = failureAfter(line)
  expect([says, formatCheckMessage(says, facts, 'en')]).toEqual(['changed', `In the Deployment web, ${message}`])
})

test("the Chinese message names the field too, and an exercise's own message gets the path that it lists", () => {
  const { says, facts } = failureAfter('kubectl rollout restart deployment web')
  expect(formatCheckMessage(says, facts, 'zh-cn')).toBe(
    `Deployment web 的 \`${RESTARTED}\` 是新增的，任务不允许这样修改。请删除它。`,
  )
  expect(formatCheckMessage(says, facts, 'en', { changed: '{path}: {expected}' })).toMatch(/^spec\.template: \{"/)
})

test('a stored result without the inner field names the listed path, and leaves out a long value', () => {
  const facts = { kind: 'Deployment', object: 'web', path: 'spec.template', found: '{}', wanted: 'x'.repeat(600) }
  expect(formatCheckMessage('changed', facts, 'en')).toBe(
    'In the Deployment web, `spec.template` must stay as it was. Undo your change to it.',
  )
})

test('a changed variable is named with its container, in both languages', () => {
  const innerPath = 'spec.template.spec.containers[name=proxy].env[name=MODE].value'
  const facts = { kind: 'Deployment', object: 'web', path: 'spec.template', innerPath, innerWanted: 'fast' }
  expect(formatCheckMessage('changed', facts, 'en')).toContain(
    'the environment variable `MODE` of the container `proxy` must stay',
  )
  expect(formatCheckMessage('changed', facts, 'zh-cn')).toContain('web 的容器 `proxy` 的环境变量 `MODE` 不能修改')
})
