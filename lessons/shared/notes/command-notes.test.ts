import { expect, test } from 'vitest'
import { cluster } from '#engine/index.ts'
import { ROOT_HOME } from '#engine/node/host/files.ts'
import { commandNotes } from './command-notes.ts'

const plain = cluster({ nodes: 1 }).world()
const audited = { ...plain, controlPlane: {}, server: { ...plain.server, auditAndEncryption: {} } }

test.each([
  ['ls', 'ls: /root/tmp: No such file or directory', []],
  ['ls', 'ls: /etc/kubernetes/wrong.conf: No such file or directory', []],
  ['ls', `ls: ${ROOT_HOME}/.profile: No such file or directory`, ['every file']],
  ['cat audit.log', '{"stage":"ResponseComplete"}', ['audit stages']],
  ['grep RequestReceived audit.log', '', ['audit stages']],
  ['kubectl top po -A --sort-by memory', '', ['rank them differently']],
  ['sudo -i', '', ['root shell']],
  ['sudo su -', '', ['root shell']],
  ['sudo -i ls', '', []],
])('on a node, "%s" with the output "%s" gets the notes %j', (line, output, notes) => {
  expect(commandNotes({ line, output, isNested: true, hasFailed: false }, audited).map(({ en }) => en)).toEqual(
    notes.map((text) => expect.stringContaining(text)),
  )
})

test('on the workstation, etcdctl is said to be on the nodes', () => {
  const command = {
    line: 'etcdctl version',
    output: 'bash: etcdctl: command not found',
    isNested: false,
    hasFailed: true,
  }
  expect(commandNotes(command, plain).map(({ en }) => en)).toEqual([expect.stringContaining('program of the nodes')])
})

const BITNAMI = 'helm repo add bitnami https://charts.bitnami.com/bitnami'
const UNRESOLVED = 'curl: (6) Could not resolve host: example.com'

test.each([
  [{ line: BITNAMI, hasNotice: true }, ['charts on the internet']],
  [{ line: BITNAMI, hasFailed: false }, []],
  [{ line: 'curl example.com', output: UNRESOLVED }, ['For the host of an Ingress']],
  [{ line: 'curl example.com', output: UNRESOLVED, hasNotice: true }, []],
  [{ line: 'curl 8.8.8.8' }, ['from 8.8.8.8']],
  [{ line: 'curl -o page example.com', hasFailed: false }, []],
  [{ line: 'curl https://web' }, []],
  [{ line: 'kubectl exec app -- sh', output: 'exec: "sh": executable file not found' }, []],
  [{ line: 'ssh node-1 ls', output: 'ls: /etc/kubernetes/pki: No such file or directory' }, ['control plane node']],
])('on the workstation, the command %j gets the notes %j', (command, notes) => {
  const entered = { output: '', isNested: false, hasFailed: true, ...command }
  expect(commandNotes(entered, plain).map(({ en }) => en)).toEqual(notes.map((text) => expect.stringContaining(text)))
})

test('with a control plane, a node without a kubeconfig is told of admin.conf', () => {
  const command = { line: 'kubectl', output: 'server localhost:8080 was refused', isNested: true, hasFailed: true }
  expect(commandNotes(command, audited)[0].en).toContain('KUBECONFIG=/etc/kubernetes/admin.conf')
})
