/** Loads the completion scripts in real shells. A shell that is not installed is skipped. */
import { execFileSync, spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

const BUILT = fileURLToPath(new URL('../bin/kubefold.js', import.meta.url))

const folder = mkdtempSync(join(tmpdir(), 'kubefold-completion-'))
mkdirSync(join(folder, 'deploy'))
writeFileSync(join(folder, 'dev values.yaml'), '')
afterAll(() => rmSync(folder, { recursive: true }))

const isInstalled = (shell: string): boolean => spawnSync(shell, ['--version']).status === 0

function saveScript(shell: string): void {
  writeFileSync(join(folder, `script.${shell}`), execFileSync(process.execPath, [BUILT, 'completion', shell]))
}

const run = (shell: string, ...args: string[]): string => execFileSync(shell, args, { cwd: folder, encoding: 'utf8' })

const COMPLETE_IN_BASH =
  'source script.bash; COMP_WORDS=("$@") COMP_CWORD=$(($# - 1)); _kubefold; printf "%s\\n" "${COMPREPLY[@]}"'

const OFFERS = {
  bash: (line: string) =>
    run('bash', '-c', COMPLETE_IN_BASH, 'bash', ...line.split(/ |(=)/).filter((word) => word !== undefined)),
  fish: (line: string) => run('fish', '--no-config', '-c', 'source script.fish; complete -C $argv[1]', line),
}

/** Drops the description, the flag before `=` and the slash after a folder, which only fish prints. */
const candidateOf = (line: string): string => line.replace(/\t.*|^--[\w-]+=|\/(?=\t|$)/g, '')

for (const [shell, offers] of Object.entries(OFFERS))
  describe.skipIf(!isInstalled(shell))(shell, () => {
    beforeAll(() => saveScript(shell))

    test.each([
      ['kubefold che', ['check']],
      ['kubefold --vers', ['--version']],
      ['kubefold help ser', ['serve']],
      ['kubefold completion z', ['zsh']],
      ['kubefold check . --scen', ['--scenarios']],
      ['kubefold check --scenarios drain,roll', ['drain,rollback', 'drain,rollout']],
      ['kubefold check --lint latest-t', ['latest-tag']],
      ['kubefold shell --preset one-n', ['one-node']],
      ['kubefold shell --preset=one-n', ['one-node']],
      ['kubefold drill --topic sto', ['storage']],
      ['kubefold check --static de', ['deploy', 'dev values.yaml']],
      ['kubefold check --values dev', ['dev values.yaml']],
      ['kubefold init de', ['deploy']],
      ['kubefold exercise ', ['new', 'show', 'test']],
      ['kubefold exercise test de', ['deploy']],
      ['kubefold serve --port ', []],
    ])('%s', (line, expected) => {
      expect(offers(line).split('\n').filter(Boolean).map(candidateOf).sort()).toEqual(expected)
    })
  })

test.skipIf(!isInstalled('zsh'))('zsh registers the completion function', () => {
  saveScript('zsh')
  const script = 'autoload compinit; compinit -uD; source ./script.zsh; print $_comps[kubefold]'
  expect(run('zsh', '-fc', script)).toBe('_kubefold\n')
})
