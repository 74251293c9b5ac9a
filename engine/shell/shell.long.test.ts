import { expect, test } from 'vitest'
import { bufferedCommand, type Command, type ShellFiles } from './command.ts'
import type { ShellHost } from './interpreter/context.ts'
import { parseScript } from './parse.ts'
import { resume, TIME_FOR_STEPS } from './run.ts'
import { newShell, type Shell, withScript } from './state.ts'
import '../parts/extras.ts'

const sleep: Command<number> = {
  run: (_state, input, host) => {
    if (input.type === 'timer') return [0, { exit: 0 }]
    return [0, { wakeAt: host.now() + Number(host.argv[1]) * 1000 }]
  },
}

const cat = bufferedCommand(
  () => true,
  (input) => ({ out: input }),
)

const upper = bufferedCommand(
  () => true,
  (input) => ({ out: input.toUpperCase() }),
)

const COMMANDS: Record<string, Command> = { sleep, cat, upper } as Record<string, Command>

function memoryFiles(files: Map<string, string>): ShellFiles {
  return {
    read: (path) => files.get(path) ?? { failure: 'No such file or directory' },
    write: (path, text) => void files.set(path, text),
    list: (path) =>
      [...files.keys()].filter((name) => name.startsWith(`${path}/`)).map((name) => name.slice(path.length + 1)),
    stat: (path) => {
      const text = files.get(path)
      return text === undefined ? undefined : { kind: 'file', mode: 0o644, size: text.length, modified: 0 }
    },
    makeDirectory: () => undefined,
    remove: () => undefined,
  }
}

/** Runs a script to completion, serializing the shell to JSON and back whenever it blocks. */
function runScript(text: string, files = new Map<string, string>(), maxSlices = 100) {
  const parsed = parseScript(text)
  if (!('script' in parsed)) return { out: '', err: JSON.stringify(parsed), code: -1, now: 0 }
  let now = 1000
  const host: ShellHost = {
    files: memoryFiles(files),
    now: () => now,
    draw: () => 0.5,
    command: (name) => COMMANDS[name],
    commandNames: () => Object.keys(COMMANDS),
    interactive: false,
    columns: 80,
    rows: 24,
  }
  let shell = withScript(
    newShell({ name: 'bash', environment: { HOME: '/home', A: 'x' }, directory: '/home' }),
    parsed.script,
  )
  let out = ''
  let err = ''
  for (let slices = 0; slices < maxSlices; slices++) {
    const [next, output] = resume(shell, { type: 'go' }, host)
    for (const { stream, text } of output.printed) stream === 'stdout' ? (out += text) : (err += text)
    if (output.done !== undefined) return { out, err, code: output.done, now: now - 1000 }
    shell = JSON.parse(JSON.stringify(next)) as Shell
    const wakeAt = output.isBusy ? now + TIME_FOR_STEPS : output.wakeAt
    if (wakeAt === undefined) break
    now = wakeAt
  }
  return { out, err, code: -2, now: now - 1000 }
}

const SCRIPTS: readonly (readonly [what: string, script: string, out: string])[] = [
  ['words', 'echo a  b "c  d" \'e $A\' $A "${A}y" \\$A', 'a b c  d e $A x xy $A\n'],
  ['and and or', 'true && echo yes || echo no; false && echo yes || echo no', 'yes\nno\n'],
  ['pipes', 'echo hello | upper | cat', 'HELLO\n'],
  [
    'process substitution',
    'upper < <(echo a; echo b); read x < <(echo d e); echo "$x" <(true)',
    'A\nB\nd e /dev/fd/63\n',
  ],
  ['substitution', 'x=$(echo a; echo b); echo "[$x]" $x `echo c`', '[a\nb] a b c\n'],
  ['loops', 'for i in 1 2 3; do if [ $i -eq 2 ]; then continue; fi; echo $i; done', '1\n3\n'],
  ['while with arithmetic', 'i=0; while [ $i -lt 3 ]; do i=$((i + 1)); echo -n "$i "; done', '1 2 3 '],
  ['break', 'while true; do echo once; break; done; echo after', 'once\nafter\n'],
  ['case', 'case web-1 in db-*) echo db;; web-[0-9]) echo web;; *) echo other;; esac', 'web\n'],
  ['functions', 'f() { local A=1; echo $A $1 $#; return 3; }; f p q; echo $? $A', '1 p 2\n3 x\n'],
  ['here-document', "cat <<EOF\nA is $A\nEOF\ncat <<'EOF'\nA is $A\nEOF", 'A is x\nA is $A\n'],
  ['defaults', 'echo ${B:-none} ${A:+some} ${#A} ${B:=set} $B', 'none some 1 set set\n'],
  ['suffixes', 'p=a/b.tar.gz; echo ${p##*/} ${p%.gz} ${p%%.*} ${p/b/c}', 'b.tar.gz a/b.tar a/b a/c.tar.gz\n'],
  ['subshell', '(A=y; echo $A); echo $A', 'y\nx\n'],
  ['files', 'echo one > f; echo two >> f; cat < f; cat f* | upper', 'one\ntwo\n'],
  [
    'redirects',
    'nosuch 2>/dev/null; echo $?; { echo a; nosuch; } 2>&1 | cat',
    '127\na\nbash: nosuch: command not found\n',
  ],
  ['braces', 'echo a{b,c}d {1..3} {e..a..2} {1..a} {10..1..4}', 'abd acd 1 2 3 e c a {1..a} 10 6 2\n'],
  ['case conversion', 's=hEllo; echo ${s^} ${s,,} ${s^^}; t=ABC; echo ${t,}', 'HEllo hello HELLO\naBC\n'],
  [
    'arithmetic for loop',
    'set -e; for ((i = 0; i < 9; i++)); do [[ $i == 2 ]] && continue; [[ $i == 4 ]] && break; echo $i; done; for ((;;)) do break; done; echo $i',
    '0\n1\n3\n4\n',
  ],
  ['double brackets', '[[ $A == x* && -z "" ]] && echo yes; [[ abc =~ ^a.c$ ]] && echo match', 'yes\nmatch\n'],
  [
    '[[ ]] short-circuits',
    '[[ a == b && "$(echo one >> f)" ]]; [[ a || "$(echo two >> f)" ]]; [[ ! ( a && "$(echo three >> f)" ) || b == $(echo b) ]] && cat < f',
    'three\n',
  ],
  [
    'set -x traces the evaluated tests',
    'set -x; { [[ a == b && -n x ]]; [[ a == a && ! -n x || ( 1 -eq 2 ) ]]; [[ "$(echo a)" == b && "$(echo never)" ]]; } 2>&1',
    '+ [[ a == b ]]\n+ [[ a == a ]]\n+ [[ ! -n x ]]\n+ [[ 1 -eq 2 ]]\n++ echo a\n+ [[ a == b ]]\n',
  ],
  [
    'BASH_REMATCH capture groups',
    '[[ web-12 =~ ^([a-z]+)-([[:digit:]]+)$ && 1 -eq 1 ]] && echo ${BASH_REMATCH[2]} ${BASH_REMATCH[1]}',
    '12 web\n',
  ],
  ['a file as a word', 'echo hi > f; echo "x$(<f)" $(< f)', 'xhi hi\n'],
  ['printf', 'printf "%s-%02d\\n" a 1 b 2', 'a-01\nb-02\n'],
  ['negation', '! false && echo yes', 'yes\n'],
  ['nested shell', "sh -c 'echo $0 $1; exit 4' zero one; echo $? $0", 'zero one\n4 bash\n'],
  ['a shell that reads its script', 'echo \'echo "$#: $*"\' | sh -s -- a -b; echo "echo $A" | sh', '2: a -b\nx\n'],
  [
    'a shell with options',
    "bash -ieuo pipefail -c 'false | true; echo never' ; echo $?; bash -lc 'echo in'",
    '1\nin\n',
  ],
  ['set -a', "set -a; B=b; set +a; C=c; sh -c 'echo $B$C'", 'b\n'],
  [
    'a child shell inherits only exported variables',
    "f() { :; }; B=b; C=c sh -c 'echo $A $B $C; f 2>/dev/null || echo no f'; echo $C",
    'x c\nno f\n\n',
  ],
  [
    'EXIT trap',
    "sh -c 'trap \"echo bye\" EXIT; echo hi'; (trap 'echo $?' EXIT; exit 3); echo $?; sh -c 'trap \"echo so\" EXIT; set -e; false; echo never'; trap 'echo last' EXIT",
    'hi\nbye\n3\n3\nso\nlast\n',
  ],
  ['set -e', 'sh -c "set -e; false; echo never"; echo $?', '1\n'],
  ['read', 'printf "a b c\\nd\\n" | while read x y; do echo "$y-$x"; done', 'b c-a\n-d\n'],
  [
    'arrays',
    'a=(foo "b c" qux); i=1; echo ${a[$i]} ${a[i+1]} ${a[-1]} $a ${#a[@]} ${!a[@]}',
    'b c qux qux foo 3 0 1 2\n',
  ],
  [
    'lists from arrays',
    'a=(x "y z"); a+=(w); a[5]=v; for e in "${a[@]}"; do echo "-$e"; done; echo "${a[*]:1:2}"',
    '-x\n-y z\n-w\n-v\ny z w\n',
  ],
  [
    'associative arrays',
    'declare -A m=([one]=1 [two]=2); m[three]=3; k=two; echo ${m[$k]} ${m[three]} ${#m[@]}',
    '2 3 3\n',
  ],
  [
    'arrays of functions and output',
    'f() { local l=(a $(echo b c)); echo ${l[2]}; }; f; s=a; s+=b; echo $s',
    'c\nab\n',
  ],
  ['exec', "sh -c 'true && exec echo a; echo never'; (exec echo b >&2; echo never) 2>&1; echo c", 'a\nb\nc\n'],
  ['eval', 'eval "echo $A" \'$A\'', 'x x\n'],
]

for (const [name, script, out] of SCRIPTS)
  test(`the shell: ${name}`, () => {
    const result = runScript(script)
    expect(result.err).toBe('')
    expect(result.out).toBe(out)
  })

test('a loop resumes after each sleep and advances the clock', () => {
  expect(runScript('for i in 1 2; do sleep 3; echo $i; done')).toMatchObject({ out: '1\n2\n', now: 6000 })
})

test('a background job runs concurrently and wait blocks until it exits', () => {
  expect(runScript('sleep 5 & sleep 1; echo first; wait; echo second')).toMatchObject({
    out: 'first\nsecond\n',
    now: 5000,
  })
})

test('a pipeline streams through a command that waits', () => {
  expect(runScript('{ echo a; sleep 2; echo b; } | cat; echo end')).toMatchObject({ out: 'a\nb\nend\n', now: 2000 })
})

test('unterminated input is incomplete, and syntax errors name the token', () => {
  for (const text of ['echo "a', 'for i in 1; do', 'cat <<EOF\na', 'if true', 'a |', 'x=$(echo'])
    expect(parseScript(text)).toEqual({ incomplete: true })
  expect(parseScript('echo )')).toEqual({ error: "syntax error near unexpected token `)'" })
  expect(parseScript('fi')).toEqual({ error: "syntax error near unexpected token `fi'" })
})

test('a loop that never waits lets time pass instead of hanging', () => {
  const result = runScript('while true; do :; done', new Map(), 10)
  expect(result.code).toBe(-2)
  expect(result.now).toBeGreaterThan(50)
})
