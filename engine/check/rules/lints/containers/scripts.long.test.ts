/** The lints for a mounted script that cannot run. */
import { manifests, testRule } from '../../../../../tests/helpers/rule-cases.ts'
import { configMap, mounting, pod } from '../../fixtures.ts'

const SHEBANG = '#!/bin/sh\r\necho hello\r\n'
const SETS_OPTION = 'set -e\r\necho hello\r\n'

/** The script is the key `a.sh` of a ConfigMap at /data. */
function withScript(text, main, source = {}, mount = {}) {
  const { main: mounts, podSpec } = mounting({ configMap: { name: 'settings', ...source } }, mount)
  return manifests(pod({ ...mounts, ...main }, podSpec), configMap({ 'a.sh': text }))
}

const run = (text, ...command) => withScript(text, { command })
const EXEC = { exec: { command: ['/data/a.sh'] } }

testRule('crlf-script', [
  ['a script that is executed', run(SHEBANG, '/data/a.sh'), 'warning at a.sh'],
  ['the same script with LF', run(SHEBANG.replaceAll('\r', ''), '/data/a.sh')],
  ['a script whose first line has LF', run(SHEBANG.replace('\r', ''), '/data/a.sh')],
  ['another program', run(SHEBANG, '/data/b.sh')],
  ['a shell that meets an option of set', run(SETS_OPTION, 'sh', '/data/a.sh'), 'warning at a.sh'],
  ['a shell that only echoes', run(SHEBANG, 'sh', '/data/a.sh')],
  ['a shell with another script', run(SETS_OPTION, 'sh', '/data/b.sh')],
  ['a shell with an option', run(SETS_OPTION, 'bash', '-x', '/data/a.sh'), 'warning at a.sh'],
  ['a command line after combined options', run(SHEBANG, 'sh', '-ec', 'migrate; /data/a.sh'), 'warning at a.sh'],
  ['a shell with a script whose name has a c', run(SHEBANG, 'sh', 'check.sh', '/data/a.sh')],
  ['the option -c of another program', run(SHEBANG, 'wc', '-c', '/data/a.sh')],
  ['args, which go to the entrypoint', withScript(SHEBANG, { args: ['/data/a.sh'] })],
  ['args that start a shell', withScript(SETS_OPTION, { args: ['sh', '/data/a.sh'] }), 'warning at a.sh'],
  [
    'a path from the working directory',
    withScript(SHEBANG, { command: ['./a.sh'], workingDir: '/data' }),
    'warning at a.sh',
  ],
  ['a probe', withScript(SHEBANG, { livenessProbe: EXEC }), 'warning at a.sh'],
  ['a hook', withScript(SHEBANG, { lifecycle: { preStop: EXEC } }), 'warning at a.sh'],
  [
    'a file that a subPath mounts',
    withScript(SHEBANG, { command: ['/data'] }, {}, { subPath: 'a.sh' }),
    'warning at a.sh',
  ],
  ['a subPath of another file', withScript(SHEBANG, { command: ['/data'] }, {}, { subPath: 'b.sh' })],
  [
    'an item after an absent optional one',
    withScript(
      SHEBANG,
      { command: ['/data/start'] },
      {
        optional: true,
        items: [
          { key: 'b.sh', path: 'b' },
          { key: 'a.sh', path: 'start' },
        ],
      },
    ),
    'warning at a.sh',
  ],
])

const PLAIN = '#!/bin/sh\necho hello\n'
const EXECUTES = { command: ['/data/a.sh'] }

testRule('script-not-executable', [
  ['the default mode', run(PLAIN, '/data/a.sh'), 'warning at name'],
  ['a hook', withScript(PLAIN, { lifecycle: { preStop: EXEC } }), 'warning at name'],
  ['a command of a script', run(PLAIN, 'sh', '-c', 'migrate && /data/a.sh'), 'warning at name'],
  [
    'a path in an expression of sed',
    withScript(
      'a=1',
      { command: ['sh', '-c', "sed 's|@FILE@|/data/a.conf|' in"] },
      { items: [{ key: 'a.sh', path: 'a.conf' }] },
    ),
  ],
  ['a shell that reads the file', run(PLAIN, 'sh', '/data/a.sh')],
  ['an executable defaultMode', withScript(PLAIN, EXECUTES, { defaultMode: 0o755 })],
  ['an executable item', withScript(PLAIN, EXECUTES, { items: [{ key: 'a.sh', path: 'a.sh', mode: 0o555 }] })],
  ['args, which go to the entrypoint', withScript(PLAIN, { args: ['/data/a.sh'] })],
])
