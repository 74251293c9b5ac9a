/** Reads the learner's Check as a promise, or says what keeps it from being played. It runs in a worker. */

import { commandsOf } from '#engine/check/checks/inputs/step-paths.ts'
import { type DeployedSource, deploySource } from '#engine/check/checks/playback/deployed-source.ts'
import { type Finding, headline, isError } from '#engine/check/model/findings/finding.ts'
import { indexManifests } from '#engine/check/model/objects/inventory.ts'
import type { CheckSource } from '#engine/check/model/runs/run-plan.ts'
import { DEFAULT_SEED } from '#engine/check/terminal/run-options.ts'
import { bundledEnvironment } from '#engine/library/check-controllers.ts'
import { budgetOf } from '#exercises/promises/read.ts'
import type { AttackBudget } from '#exercises/promises/task.ts'
import type { Language } from '../../platform/language.ts'
import { findingText } from '../promises/finding-text.ts'
import { OWN_STRINGS } from './strings.ts'

export interface CitedProblem {
  readonly file: string
  readonly line: number
  readonly message: string
}

export interface OwnPromise {
  /** The name of the Check's first expectation, or else its condition. */
  readonly title: string
  readonly budget: AttackBudget
  /** The file of the workload that the Check releases, where a repair most likely begins. */
  readonly workloadFile: string | undefined
}

export function problemOf(finding: Finding, language: Language): CitedProblem {
  const { file, line } = finding.place
  return { file, line, message: findingText({ headline: headline(finding), fix: finding.fix ?? '' }, language) }
}

function workloadFileOf({ check, inputs }: DeployedSource): string | undefined {
  const words = commandsOf(check).flatMap(({ run }) => run.split(' '))
  const { workloads } = indexManifests(inputs.manifests)
  const released = workloads.find(({ kind, name }) => words.includes(`${kind.toLowerCase()}/${name}`))
  return (released ?? workloads[0])?.manifest.place.file
}

/** It deploys the manifests, so an application that does not become ready is a problem too. */
export function readOwnPromise(source: CheckSource, language: Language): OwnPromise | CitedProblem {
  const strings = OWN_STRINGS[language]
  const deployed = deploySource(source, { seed: DEFAULT_SEED, faults: [] }, { environment: bundledEnvironment() })
  if ('findings' in deployed) {
    const { findings } = deployed
    const reason = findings.find(isError) ?? findings.find(({ isInconclusive }) => isInconclusive) ?? findings[0]
    return reason ? problemOf(reason, language) : { file: source.path, line: 1, message: strings.cannotRun }
  }
  const { check, locate } = deployed
  const problemAt = (field: string, message: string): CitedProblem => {
    const { file, line } = locate(['spec', field]).place
    return { file, line, message }
  }
  const [first] = check.expect
  if (!first) return problemAt('expect', strings.needsExpectation)
  if (check.faults?.search !== 'exhaustive') return problemAt('faults', strings.needsExhaustive)
  return { title: first.name ?? `\`${first.text}\``, budget: budgetOf(check), workloadFile: workloadFileOf(deployed) }
}
