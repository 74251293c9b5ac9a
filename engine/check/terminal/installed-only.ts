/**
 * Lists the flags and subcommands that the installed `kubefold` has, and the one in the course's terminal lacks. Both print the same
 * report, which may suggest any of them, so the terminal adds a note that says so.
 *
 * `tests/agreement/terminal-flags.test.ts` compares the flags with those of the installed command.
 */
import type { CommandResult } from '../../shell/command.ts'
import { unique } from '../../std/lists.ts'

const INSTALLED_KUBEFOLD = 'the kubefold that you install on your computer'

export const NEEDS_INSTALLED = `needs ${INSTALLED_KUBEFOLD}`

export const INIT_NEEDS_INSTALLED = `init ${NEEDS_INSTALLED} to write a file. Here, run: kubefold init --check --stdout FOLDER > check.yaml`

/** The flags of `check` and `risks` that neither has in the terminal. */
export const INSTALLED_FLAGS: readonly string[] = [
  '--allow-dirty',
  '--allow-empty',
  '--allow-host',
  '--allow-inconclusive',
  '--allow-path',
  '--api-versions',
  '--as',
  '--as-group',
  '--audit',
  '--base',
  '--baseline',
  '--cache',
  '--config',
  '--context',
  '--controllers',
  '--emit-job',
  '--environment',
  '--exclude',
  '--exhaustive',
  '--fetch',
  '--fetch-images',
  '--fetch-timeout',
  '--fix',
  '--image',
  '--jobs',
  '--json',
  '--kubeconfig',
  '--kubernetes-version',
  '--link-secrets',
  '--lint',
  '--list-lints',
  '--mirror',
  '--namespace',
  '--no-assumptions',
  '--no-cache',
  '--no-ci-values',
  '--no-find-fixes',
  '--nodes',
  '--page',
  '--release',
  '--render-all',
  '--report',
  '--request-timeout',
  '--require-coverage',
  '--save',
  '--scenarios',
  '--search-values',
  '--set',
  '--set-json',
  '--set-string',
  '--shard',
  '--shards',
  '--skip-remedy',
  '--snapshot',
  '--static',
  '--stop-after',
  '--strict',
  '--time',
  '--timeout',
  '--token-host',
  '--traces',
  '--values',
  '--watch',
  '--write-baseline',
]

/** The subcommands that reports suggest, and that the terminal lacks. */
export const INSTALLED_COMMANDS: readonly string[] = ['course', 'explain', 'fetch', 'render', 'snapshot', 'why']

/** An excerpt of a source file, or a line of a diff. */
const QUOTED_LINE = /^\s*(?:\d+ \||[+-]).*/gm

/** A command of another tool, up to the punctuation that ends it. It has flags of its own. */
const OTHER_COMMAND = /\b(?:kubectl|helm|helmfile|kustomize|flux|argocd|git) [a-z-](?:(?![,.;] )[^`"|\n])*/g

/**
 * Matches what a report may suggest, in this order: `init` without `--check --stdout`, a check of standard input (`-`), one of
 * `INSTALLED_COMMANDS`, and any long flag.
 */
const SUGGESTION = new RegExp(
  [
    'kubefold init\\b(?! --check --stdout)',
    'kubefold check (?:\\. )?-(?![\\w-])',
    `(?<=[\`"]|[:|] |run )kubefold (?:${INSTALLED_COMMANDS.join('|')})\\b`,
    '(?<![\\w-])--[a-z][a-z-]*',
  ].join('|'),
  'g',
)

/** Adds a note on what the report suggests and the terminal cannot do. */
export function withInstalledNote(result: CommandResult): CommandResult {
  const ownWords = (result.out ?? '').replace(QUOTED_LINE, '').replace(OTHER_COMMAND, '')
  const lacking = unique(ownWords.match(SUGGESTION) ?? []).filter(
    (name) => name.startsWith('kubefold') || INSTALLED_FLAGS.includes(name),
  )
  if (lacking.length === 0) return result
  const names = lacking.map((name) => `\`${name}\``).join(', ')
  return {
    ...result,
    out: `${result.out}This report mentions ${names}, for which you need ${INSTALLED_KUBEFOLD}.\n`,
  }
}
