/** Checks the repository of a case with kubefold, and lists how the result differs from the recording of real Flux or Argo CD. */
import { readFileSync } from 'node:fs'
import { onTestFinished, vi } from 'vitest'
import { parse } from 'yaml'
import { serve, temporaryFolder } from '../../cli/fetch/test-servers.ts'
import { check } from '../../cli/subcommands/check.ts'
import { render } from '../../cli/subcommands/render.ts'
import type { ObjectChange } from '../../engine/check/model/results/change-result.ts'
import type { JsonObject } from '../../engine/std/json-value.ts'
import {
  allReady,
  CASE_REPOSITORY,
  type GitOpsCase,
  HOSTS,
  READY,
  type RecordedRevision,
  readCase,
  recordingPath,
} from '../../scripts/gitops/case.ts'
import { addCommit, createRepositories, workTreeOf } from '../../scripts/gitops/git-repositories.ts'
import { sourceServer } from '../../scripts/gitops/source-server.ts'
import { runCommand } from '../helpers/run-command.ts'
import { objectDifferences } from './compare-objects.ts'

interface JsonReport {
  readonly outcome: string
  readonly findings: readonly {
    severity: string
    inconclusive?: true
    ruleName: string
    object?: string
    message: string
    because?: readonly string[]
  }[]
  readonly applications: readonly { change?: { plan?: { objects: readonly ObjectChange[] } } }[]
}

/** These errors say that a change does harm although the tool completes it, which a recording does not show. */
const RULES_ABOUT_HARM = ['data-loss', 'ciphertext-applied']

function verdictDifferences(
  { statuses }: RecordedRevision,
  { findings }: JsonReport,
  { blames }: GitOpsCase,
): readonly string[] {
  const textOf = ({ ruleName, object = '', message, because = [] }: JsonReport['findings'][number]): string =>
    [`[${ruleName}]`, object, message, ...because].join(' ')
  const errors = findings
    .filter(({ severity, ruleName }) => severity === 'error' && !RULES_ABOUT_HARM.includes(ruleName))
    .map(textOf)
  const inconclusive = findings.filter((finding) => finding.inconclusive).map(textOf)
  const failure = Object.entries(statuses).find(([, status]) => status !== READY)
  if (!failure) return [...errors, ...inconclusive].map((text) => `all is ready, but kubefold reports ${text}`)
  if (errors.length === 0) return [`kubefold reports no error for ${failure.join(': ')}`]
  if (blames === undefined) return ['the real tool fails, so the case needs "blames"']
  return errors.some((text) => text.includes(blames)) ? [] : [`no error names "${blames}": ${errors.join('; ')}`]
}

function pruneDifferences({ pruned }: RecordedRevision, { applications }: JsonReport): readonly string[] {
  const planned = applications.flatMap(({ change }) => change?.plan?.objects ?? [])
  const deleted = planned
    .filter(({ action, isSkipped }) => action === 'delete' && !isSkipped)
    .map(({ object }) => object)
  return [
    ...pruned.filter((title) => !deleted.includes(title)).map((title) => `${title} is pruned, but not in the plan`),
    ...deleted.filter((title) => !pruned.includes(title)).map((title) => `${title} stays, but the plan deletes it`),
  ]
}

/** An object of Flux or Argo CD, or the folder from which the recorder bootstraps. */
const DEPLOYED_SOURCE = /^# Source: ([A-Z]\w+ \S|clusters\/prod\b|argocd\b)/

/** `render` also prints the manifests that nothing deploys, each under the name of its own folder. */
const deployedObjectsIn = (stream: string): readonly JsonObject[] =>
  `${stream}\n`
    .split(/^---\n/m)
    .filter((document) => DEPLOYED_SOURCE.test(document))
    .map((document) => parse(document))

/** Serves the sources of the case, enters its repository, and returns the flags that fetch from that server. */
async function enterCase(gitRoot: string, gitOpsCase: GitOpsCase): Promise<readonly string[]> {
  createRepositories(gitRoot, gitOpsCase)
  const { url } = await serve(sourceServer(gitRoot, gitOpsCase))
  const earlierFolder = process.cwd()
  process.chdir(workTreeOf(gitRoot, CASE_REPOSITORY))
  // A host that has no mirror is requested through this proxy, which refuses it. So no case reaches the network.
  vi.stubEnv('HTTPS_PROXY', url)
  onTestFinished(() => {
    process.chdir(earlierFolder)
    vi.unstubAllEnvs()
  })
  return ['--cache', temporaryFolder(), ...HOSTS.flatMap((host) => ['--mirror', `${host}=${url}`])]
}

export async function replayCase(path: string): Promise<readonly string[]> {
  const gitOpsCase = readCase(path)
  const revisions: readonly RecordedRevision[] = parse(readFileSync(recordingPath(path), 'utf8'))
  const gitRoot = temporaryFolder()
  const sourceFlags = await enterCase(gitRoot, gitOpsCase)
  const differences: string[] = []
  for (const [index, recorded] of revisions.entries()) {
    const earlier = revisions[index - 1]
    if (earlier) addCommit(gitRoot, CASE_REPOSITORY, { files: gitOpsCase.change! })
    // A base that never ran is no state of the cluster, so the revision that repairs it is checked as an installation.
    const isUpgrade = earlier !== undefined && allReady(earlier.statuses)
    const baseFlags = isUpgrade ? ['--base', 'HEAD^'] : []
    const checked = await runCommand(check, '.', '--fetch', '--json', '--jobs', '1', ...baseFlags, ...sourceFlags)
    const report: JsonReport = JSON.parse(checked.text)
    const found = [...verdictDifferences(recorded, report, gitOpsCase)]
    // How far a failing tool gets before it stops is recorded, but kubefold makes no claim about it.
    if (allReady(recorded.statuses)) {
      const { text } = await runCommand(render, '.', '--show-secrets', ...sourceFlags)
      found.push(...objectDifferences(recorded, earlier, deployedObjectsIn(text)))
      if (isUpgrade) found.push(...pruneDifferences(recorded, report))
    }
    differences.push(...found.map((difference) => `revision ${index + 1}: ${difference}`))
  }
  return differences
}
