import { spawnSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { withoutOptimizations } from '../../std/cache.ts'
import { certainSuccessOf as cachedSuccessOf } from './probe-command.ts'

/** A cached result would hide the bugs that `npm run mutate` plants. */
const certainSuccessOf = (argv) => withoutOptimizations(() => cachedSuccessOf(argv))

/** A probe writes to pipes. Node would give bash sockets instead, which it cannot open as `/dev/stderr`. */
const statusInBash = (script) => spawnSync('bash', ['-o', 'pipefail', '-c', 'bash -c "$0" 2>&1 | cat', script]).status

/** Whether the real bash succeeds, both if `check` succeeds and if it fails. */
const alwaysSucceedsInBash = (script) =>
  [0, 1].every((status) => statusInBash(`check() { return ${status}; }; CHECK=check\n${script}`) === 0)

test.each([
  'date; exit 0',
  'echo ok > /dev/null 2>&1',
  'echo "$(check)"',
  'check || true',
  '$CHECK || true',
  'command -v check || true',
  'check | grep ok || exit 0',
  'check | head -1',
  'check | cut -d" " -f2',
  'check | tr -d /',
  'check | cut -d / -f 1,3',
  'check | sort -t , -k 2',
  'check | sort -rk 2n',
  'check | cut -d x -f 2',
  'check | head --lines 1',
  'check | uniq -cf 1',
  'check | cat -',
  'check | tail +2',
  'check | wc -l',
  'check | wc -L',
  'check | cat </dev/null',
  'check | cat -vet',
  'check | cat /dev/null',
  'check | sort -M --stable',
  'check | sort --field-separator=: -k2',
  'check | uniq --skip-fields 1',
  'check | cut -d: -f1 --complement',
  'check | head --silent',
  'check | tail -20',
  'check | head -1 2>&-',
  'echo ok >&2',
  'echo ok >/dev/stderr',
  'exec 2>&-; echo ok >/dev/null',
  '(exec 2>&-); echo ok >&2',
  'check | cat <>/dev/null',
  ': > /no/such/folder/file || true',
  'check | tee /dev/stderr',
  'check | tail -n +2',
  'check | tee /dev/null',
  'exec >/dev/null 2>&1; check; exit 0',
  'if true; then :; else set -e; fi; check; true',
  'echo -e; check; true',
  'check | { false; true; }',
  'check; exit 0',
  'check && echo up || echo down',
  'check && exit; true',
  'true || exit 1',
  'false && exit 1; ls',
  'exit 0; check',
  'exec true; check',
  'check &',
  '! false',
  '(check || exit 1) || true',
  '{ check; } || true',
  'check || { echo down; exit 0; }',
  'if check; then echo up; else echo down; fi',
  'if check; then echo up; fi',
  'if true; then :; else exit 1; fi',
  'if false; then exit 1; fi',
  'set -e; check || true',
  'set -e; ! check; true',
  'set -e; if check; then :; fi',
  'set -e; { check; true; } || true',
  'set -u; check; true',
  '[[ -n $HOME ]] || true',
])('`%s` cannot fail', (script) => {
  expect(alwaysSucceedsInBash(script)).toBe(true)
  expect(certainSuccessOf(['bash', '-c', script])).toEqual({ sleepTime: 0 })
})

test.each([
  'echo probing; check',
  'echo ping | check',
  'check && echo ok',
  'check && exit 0',
  'check || exit 1; exit 0',
  'check || exit; exit 0',
  'check || false',
  'check; exit $?',
  '! check',
  '(check || exit 1)',
  'check || { echo down; exit 1; }; true',
  'if ! check; then exit 1; fi; true',
  'if check; then :; else false; fi',
  'if false; then :; elif check; then exit 1; fi',
  'for port in 1 2; do check || exit 1; done; true',
  'eval "check || exit 1"; true',
  'set -e; check; echo ok',
  'set -e; { check; true; }',
  'set -o pipefail; check | head -1',
  'echo > /no/such/folder/file',
  'echo >& /no/such/folder/file',
  'ls /no/such/file',
  'exec 3<>/no/such/folder/file; echo ping >&3',
  'echo ping >&7',
  'cat 1',
  'check | cut -f1 no-such.log',
  'check | cut -f1 "$NO_SUCH_FILE"',
  'check | tail -1 2024.log',
  'check | sort --output=/no/such/folder/file',
  'check | sort --output=.',
  'check | sort -uo.',
  'check | head 1',
  'check | head +2',
  'check | tail -n 1 +2',
  'check | tail +2 -q',
  'check | tail -1 -q',
  'check | head -q -1',
  'check | head -1x',
  'check | tail -F',
  'echo ok | head -1 >&-',
  '{ echo ok | head -1; } >&-',
  'echo ok >&-',
  'echo ok 2>&9',
  'exec 2>&-; echo ok >&2',
  'exec 2>&-; echo ok >/dev/stderr',
  '{ echo ok >&2; } 2>&-',
  'echo ok 2>&- >&2',
  'echo ok 1</dev/null',
  'set -o posix; : > /no/such/folder/file || true',
  'check | tr -d $UNSET',
  '{ echo b; echo a; } | sort -C',
  'check | head -n "$UNSET_COUNT"',
  'check | sort -Vo/no/such/folder/file',
  'check | sort --out=/no/such/folder/file',
  'check | wc --files0=/no/such/file',
  'check | cat -- -n',
  'check | cat /dev/null no-such.log',
  '{ echo b; echo a; } | sort -c',
  'check | head -n 1 2',
  'check | cut -dd -f1 2',
  'check | cat *',
  'check | tail -1 no-such.log',
  'check | cat /.no-such-file',
  'OPTION=-e; set $OPTION; check; true',
  'set -Eeuo pipefail; check; echo ok',
  'check | head -1 > /no/such/folder/file',
  'check | tee /no/such/folder/file',
  'exec ls /no/such/file; true',
])('`%s` may fail', (script) => {
  expect(alwaysSucceedsInBash(script)).toBe(false)
  expect(certainSuccessOf(['bash', '-c', script])).toBeUndefined()
})

test.each([
  [['cat', '/tmp/ready']],
  [['sh', '-c', 'sleep $TIME']],
  [['sleep', 'infinity']],
  [['sh', '-c', 'exec 3<>/dev/tcp/localhost/80; echo ok']],
  [['sh', '-ec', 'check; exit 0']],
  [['sh', '-c', 'echo "unclosed']],
  // These write a file named `-` or `1`, and the directory may be read-only.
  [['sh', '-c', 'check | tee -']],
  [['sh', '-c', 'echo ok 2>-']],
  [['sh', '-c', 'echo ok >1']],
  // These never end if their output is a pipe.
  [['sh', '-c', 'check | cat /dev/stdout']],
  [['sh', '-c', 'check | cat </dev/stdout']],
  [['sh', '-c', 'check | cat <>/dev/stdout']],
  [['bash', '--posix', '-c', ': </dev/tcp/localhost/80 || true']],
])('%j may fail', (argv) => expect(certainSuccessOf(argv)).toBeUndefined())

test.each([
  [': > /no/such/folder/file || true', false],
  ['export READY=1 > /no/such/folder/file; true', false],
  ['if unset READY < /no/such/file; then :; fi', false],
  ['true > /no/such/folder/file || true', true],
  ['{ :; } > /no/such/folder/file || true', true],
  ['(: > /no/such/folder/file) || true', true],
  [': > /dev/null', true],
])('in a POSIX shell, whether `%s` cannot fail is %s', (script, cannotFail) => {
  expect(spawnSync('bash', ['--posix', '-c', script]).status === 0).toBe(cannotFail)
  expect(certainSuccessOf(['/bin/sh', '-c', script]) !== undefined).toBe(cannotFail)
})

test.each([
  [['/bin/true'], 0],
  [['/bin/sleep', '1.5'], 1500],
  [['sh', '-c', 'sleep 1; check; sleep 1m'], 61_000],
  [['sh', '-c', 'check || sleep 5'], 0],
  [['sh', '-c', 'check && exit 0; sleep 5'], 0],
  [['sh', '-c', 'check --sleep=5 || true'], 0],
  [['sh', '-c', 'sleep 5 &'], 0],
  [['sh', '-c', 'echo waiting && { exec sleep 40; }'], 40_000],
  [['sh', '-c', 'if check; then sleep 2; else sleep 3; fi'], 2000],
])('%j sleeps for at least %i ms', (argv, sleepTime) => expect(certainSuccessOf(argv)).toEqual({ sleepTime }))
