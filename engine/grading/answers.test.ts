/** Wordings of an answer that mean the same, and similar ones that do not. */
import { expect, test } from 'vitest'
import { checkChoice, isSameAnswer } from './answers.ts'

test.each([
  ['六', '6', true],
  ['两个成员', '2', true],
  ['5 个 Pod', '5', true],
  ['the reports Pod', 'reports', true],
  ['finance 命名空间', 'finance', true],
  ['「docs」', 'docs', true],
  ['MODE=fast', 'fast', true],
  ['$PORT', 'PORT', true],
  ['via 10.244.1.1', '10.244.1.1', true],
  ['1,450 bytes', '1450', true],
  ['pvc data-db-1', 'data-db-1', true],
  ['Node: node-1', 'node-1', true],
  ['2027 年', '2027', true],
  ['MODE!=fast', 'fast', false],
  ['web (db)', 'web', false],
  ['user sam or mia', 'sam', false],
  ['node-1', '1', false],
  ['3%', '3', false],
  ['0.2%', '0.2', false],
  ['十二', '10', false],
  ['三百', '3', false],
  ['not the reports Pod', 'reports', false],
])('whether %s means %s', (answer, expected, isSame) => expect(isSameAnswer(answer, expected)).toBe(isSame))

const SCHEDULER = { choice: 'kube-scheduler', options: ['kubelet', 'kube-scheduler'], accept: ['调度器'] }

test.each([
  'the kube-scheduler',
  'Kubernetes scheduler',
  'a scheduler',
  'the scheduler component',
  'k8s调度器',
  'Kubernetes 的调度器',
])('%s names the scheduler', (answer) => expect(checkChoice('task', SCHEDULER, answer)).toBeUndefined())
