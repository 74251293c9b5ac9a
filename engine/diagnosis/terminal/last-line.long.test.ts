import { expect, test } from 'vitest'
import { forkWith, pod, service, webCluster } from '../../../tests/diagnosis/answers.ts'
import { answerTo, writing } from '../../../tests/diagnosis/reports.ts'
import { terminalOf } from '../../cluster/world.ts'
import { diagnoseTerminal } from './last-line.ts'
import { currentNamespace, hostNamed } from './workstation.ts'

const BAD = [pod('bad', { image: 'ngnix' }), 15]
const REQUEST = 'kubectl exec box -- wget -qO- -T 2 web:81'
const typed = (line) => (it) => void it.run(line)
const looking = (count) => Array(count).fill('kubectl get nodes')
const mainOf = (it) => terminalOf(it.world(), 'main')

test.each([
  [
    'a failed command comes before the cluster',
    [...BAD, typed('kubectl get pdos')],
    'command',
    ['command-unknown-choice'],
  ],
  ['an unexplained failure stays the topic', [...BAD, typed('sh -c "exit 3"')], 'command', ['unknown']],
  ['an interrupted command has not failed', [...BAD, typed('sh -c "exit 130"')], 'cluster', ['image-not-found']],
  ['a new terminal has no command', [], 'cluster', []],
  ['grep without a match has not failed', [...BAD, typed('echo a | grep b')], 'cluster', ['image-not-found']],
  ['a recent request is still explained', [typed(REQUEST), ...looking(4)], 'command', ['service-port-unknown']],
  ['an old one is not', [typed(REQUEST), ...looking(5)], 'cluster', []],
  [
    'nor is one before a request that worked',
    [typed(REQUEST), REQUEST.replace(':81', ''), ...looking(1)],
    'cluster',
    [],
  ],
  [
    'an error page with the exit code 0',
    ['kubectl exec deployment/web -- curl -s web/none'],
    'command',
    ['http-error-status'],
  ],
  [
    'the variables of the shell are read',
    ['NAME=bxo', typed('kubectl get pod $NAME')],
    'command',
    ['command-object-missing'],
  ],
])('%s', (_title, steps, topic, roots) => {
  const it = forkWith(webCluster(), ...steps)
  const findings = diagnoseTerminal(it.world(), mainOf(it))
  expect([findings.topic.type, findings.chains.map((chain) => chain.at(-1).cause.type)]).toEqual([topic, roots])
})

test.each([
  ['another question', 'why service/web', 'kubectl get nodes', 'No problem'],
  ['a failed command', 'why service/web', 'kubectl get pdos', 'pdos'],
  ['a command that only reads', 'kubectl get pdos', 'kubectl get nodes', 'pdos'],
  ['a command that writes through an alias', 'kubectl get pdos', 'k scale deployment web --replicas=1', 'No problem'],
  ['another program with the same words', 'kubectl get pdos', 'echo label pod box', 'pdos'],
  ['a command that writes', 'kubectl get pdos', 'kubectl label pod box a=b', 'No problem'],
])('why --fix after %s', (_title, first, second, words) => {
  const it = forkWith(webCluster(), typed(first), ...(first.startsWith('why') ? [] : ['why']), typed(second))
  expect(answerTo(it, 'why --fix')).toContain(words)
})

test.each([
  ['why service/web', true],
  ['why -f web.yaml', true],
  ['why pod/box', false],
])('%s compares with the files: %s', (question, isCompared) => {
  const it = forkWith(
    webCluster(),
    writing('web.yaml', service('web')),
    'kubectl apply -f web.yaml',
    writing('web.yaml', service('web', { ports: [{ port: 81 }] })),
  )
  expect(answerTo(it, question).includes('Compared with your files')).toBe(isCompared)
})

test('the namespace is that of the current context', () => {
  const it = forkWith(webCluster(), 'kubectl config set-context --current --namespace shop')
  expect(currentNamespace(it.world(), mainOf(it))).toBe('shop')
})

test.each([
  ['node-1', 'Node'],
  ['box', 'Pod'],
  ['none', undefined],
])('the host %s is a %s', (name, kind) => expect(hostNamed(webCluster().world(), name, undefined)?.kind).toBe(kind))
