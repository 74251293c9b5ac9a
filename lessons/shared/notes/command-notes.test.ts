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
