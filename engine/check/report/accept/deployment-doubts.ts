/**
 * Gives the failures of each application the doubts about how and whether it is deployed, so that only what is known fails a check.
 * A failure gets only the doubts that could make it false.
 */

import { isDanglingReference } from '../../findings/cluster/lack.ts'
import { fileText } from '../../load/files/text.ts'
import type { Application } from '../../model/applications/application.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import { type DeploymentEvidence, evidenceText, isDeployed } from '../../model/findings/deployment-evidence.ts'
import type { Doubt } from '../../model/findings/doubt.ts'
import { type Finding, placeText } from '../../model/findings/finding.ts'
import { levelOf } from '../../model/findings/finding-level.ts'
import { withDoubts } from '../../model/findings/grade.ts'
import type { ApplicationResult, Report } from '../../model/results/report.ts'
import { coverageGapOf } from '../results/coverage.ts'
import { beyondRepairTest } from './beyond-repair.ts'
import type { Confirmations } from './confirmations.ts'
import { isConfirmedGuess, isGuess } from './confirmed-guesses.ts'
import { reachTest } from './doubt-reach.ts'

export interface DoubtInput {
  readonly files: FileTree
  readonly confirmed: Confirmations
  readonly applicationOf: (result: ApplicationResult) => Application | undefined
  /** The files that a program or a person fills in. */
  readonly templates: ReadonlyMap<string, DeploymentEvidence> | undefined
  /** Whether the Config lists files with objects that the cluster has. */
  readonly knowsOtherObjects: boolean
  /** Whether the Config makes the rule of the finding an error. */
  readonly isEnforced: (finding: Finding) => boolean
}

type DoubtFinder = (finding: Finding) => readonly Doubt[]

const UNSTATED: Doubt = { about: 'content', reason: 'kubefold found nothing that says how it is deployed' }

/** A program that fills in placeholders leaves such a key as it is. `{name}` and `__KEY__: a` look like unknown keys too. */
function isMisspeltKey(files: FileTree, { isWrongKey, place }: Finding): boolean {
  if (!isWrongKey) return false
  const line = fileText(files, place.file, 'scan').split('\n')[place.line - 1] ?? ''
  return /^[a-z][a-zA-Z]*:(?:\s|$)/.test(line.slice(place.column - 1))
}

/** The doubt about what the repository evidently does not deploy. Unless the evidence is partial, only its own path confirms it. */
function undeployedFinder(
  application: Application,
  { files, templates }: DoubtInput,
  confirmed: Confirmations,
): DoubtFinder {
  const { evidence } = application
  const doubtAbout = (path: string, why: DeploymentEvidence, { place }: Finding): readonly Doubt[] => {
    const isConfirmed = why.type === 'unlisted' && why.isListPartial ? confirmed.covers : confirmed.lists
    if (isConfirmed(path) || isConfirmed(place.file)) return []
    const doubt: Doubt = { about: 'use', reason: evidenceText(why) }
    return [{ ...doubt, question: confirmed.questionFor(doubt, application, path) }]
  }
  return (finding) => {
    const template = templates?.get(finding.place.file)
    if (template && !(template.type === 'template' && isMisspeltKey(files, finding)))
      return doubtAbout(finding.place.file, template, finding)
    if (!evidence || isDeployed(evidence)) return []
    if (evidence.type === 'ci-values' && !isDanglingReference(finding)) return []
    return doubtAbout(application.ciValues ?? confirmed.pathOf(application), evidence, finding)
  }
}

/** The doubts about an application that may well be deployed. */
function unknownsFinder(
  application: Application,
  result: ApplicationResult,
  { files, isEnforced, knowsOtherObjects }: DoubtInput,
  confirmed: Confirmations,
): DoubtFinder {
  // With `--base`, a finding remains only if the old revision does not have it when it is read in the same way.
  const isUnstated = application.isDeploymentUnstated && result.change?.status !== 'changed'
  const doubts =
    application.doubts?.filter((doubt) => !isConfirmedGuess(doubt, confirmed)) ?? (isUnstated ? [UNSTATED] : [])
  if (doubts.length === 0 && !application.fileDoubts?.size) return () => []
  const path = confirmed.pathOf(application)
  const isBeyondRepair = beyondRepairTest(files, application)
  const mayMatter = reachTest(files, application, knowsOtherObjects || application.liveCluster !== undefined)
  const asked = ({ reach: _, ...doubt }: Doubt, subject: string): Doubt => ({
    ...doubt,
    question: doubt.question ?? confirmed.questionFor(doubt, application, subject),
  })
  return (finding) => {
    const { file } = finding.place
    // A search of values has tried its values itself.
    const paths = [path, file, application.ciValues ?? path]
    if (finding.trigger || isEnforced(finding) || paths.some(confirmed.lists)) return []
    const isCovered = paths.some(confirmed.covers)
    const ofFile = isCovered ? undefined : application.fileDoubts?.get(file)
    if (ofFile?.about === 'use') return [asked(ofFile, file)]
    const open = (isCovered ? doubts.filter(isGuess) : doubts).filter((doubt) => mayMatter(doubt, finding))
    const all = [
      ...(ofFile && mayMatter(ofFile, finding) ? [asked(ofFile, file)] : []),
      ...open.map((doubt) => asked(doubt, path)),
    ]
    return isBeyondRepair(finding) ? all.filter(({ about }) => about === 'use') : all
  }
}

/** What could not be built stays a gap in the coverage. */
function doubted(finding: Finding, doubts: readonly Doubt[]): Finding {
  const { isInconclusive: _, ...decided } = finding
  const gap = coverageGapOf(finding)
  return withDoubts({ ...decided, ...(gap && { gap }) }, doubts)
}

/** The doubts about an application itself that the user has not answered, so that a summary does not claim to know how it is deployed. */
function openDoubts(application: Application | undefined, confirmed: Confirmations): Pick<ApplicationResult, 'doubts'> {
  const { doubts: grading = [], overruledDoubts = [] } = application ?? {}
  const guesses = application?.guesses?.filter(({ isLatent }) => !isLatent) ?? []
  const doubts = [...grading, ...overruledDoubts].filter((doubt) => !isConfirmedGuess(doubt, confirmed))
  if (!application || doubts.length + guesses.length === 0) return {}
  const path = confirmed.pathOf(application)
  const isCovered = confirmed.covers(path)
  const open = isCovered ? doubts.filter(isGuess) : doubts
  if (confirmed.lists(path) || (isCovered && open.length === 0)) return {}
  const guessed = guesses.map(({ assumption }): Doubt => ({ about: 'content', reason: assumption.message }))
  return { doubts: [...open.map(({ reach: _, ...doubt }) => doubt), ...guessed] }
}

const ruleAndPlace = ({ rule, place }: Finding): string => `${rule} ${placeText(place)}`

/**
 * Adds to each failure the doubts about its deployment that the user has not answered.
 *
 * A failure is an error without an entry in `confirm` in two further cases:
 * - The Config sets the `severity` of its rule to `error`.
 * - With `--base`, only the new revision of an existing application has it, and nothing in the repository says how that
 *   application is deployed. If a script deploys it in a way that is not understood, the failure stays a warning.
 *
 * Neither a severity nor a folder above it in `confirm` covers what is evidently not deployed. That is an entry which
 * is commented out, a folder that no command or GitOps object names although they name others, and a file that a person
 * or a program fills in.
 */
export function withDeploymentDoubts(report: Report, input: DoubtInput): Report {
  const { confirmed } = input
  const doubtsIn = (result: ApplicationResult): readonly (readonly Doubt[])[] => {
    const application = input.applicationOf(result)
    if (!application) return result.findings.map(() => [])
    const undeployed = undeployedFinder(application, input, confirmed)
    const unknowns = unknownsFinder(application, result, input, confirmed)
    return result.findings.map((finding) => {
      if (finding.isInconclusive) return undeployed(finding)
      if (finding.severity !== 'error') return []
      const evident = undeployed(finding)
      return evident.length > 0 ? evident : unknowns(finding)
    })
  }
  const doubts = report.applications.map(doubtsIn)
  const isFailure = (finding: Finding): boolean => ['error', 'inconclusive'].includes(levelOf(finding))
  // A base that a known overlay includes too is deployed, and its fault is reported there.
  const known = new Set(
    report.applications.flatMap(({ findings }, at) =>
      findings.filter((finding, index) => isFailure(finding) && doubts[at]![index]!.length === 0).map(ruleAndPlace),
    ),
  )
  const graded = (finding: Finding, own: readonly Doubt[]): Finding =>
    own.length === 0 || known.has(ruleAndPlace(finding)) ? finding : doubted(finding, own)
  return {
    ...report,
    applications: report.applications.map((result, at) => ({
      ...result,
      ...openDoubts(input.applicationOf(result), confirmed),
      findings: result.findings.map((finding, index) => graded(finding, doubts[at]![index]!)),
    })),
  }
}
