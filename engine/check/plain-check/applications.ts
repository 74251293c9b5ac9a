/** Checks all applications of a repository, each in its own simulated cluster. */

import type { ApplicationOptions } from '../deploy/cluster/installation.ts'
import { assumptionRule } from '../findings/cluster/assumption.ts'
import { createFinding } from '../findings/rule.ts'
import type { Application } from '../model/applications/application.ts'
import { environmentOf } from '../model/applications/environment.ts'
import { BATCH_IDS, type Executor, IN_ORDER, mapWith } from '../model/executor.ts'
import type { Finding } from '../model/findings/finding.ts'
import type { Assumption } from '../model/objects/assumption.ts'
import type { ApplicationResult } from '../model/results/report.ts'
import { checkApplication } from './application.ts'
import { otherApplicationsFinder } from './other-applications.ts'
import { storedResult } from './stored-result.ts'

/** Turns an assumption about the cluster into an error, for `--no-assumptions`. */
export const assumptionError = (assumption: Assumption): Finding =>
  createFinding(assumptionRule, { place: assumption.place }, { type: 'forbidden-assumption', assumption })

interface ExecutorWithProgress {
  readonly executor: Executor | undefined
  readonly onProgress: ApplicationOptions['onProgress']
}

/** Computes a result for each item, and tells `onProgress` which application it is working on. */
export function mapApplications<Item extends Pick<Application, 'name'>, Result>(
  items: readonly Item[],
  { executor = IN_ORDER, onProgress }: ExecutorWithProgress,
  compute: (item: Item, onProgress: (text: string) => void) => Result,
): readonly Result[] {
  const computeWithProgress = (item: Item, index: number): Result => {
    const label = items.length > 1 ? `${item.name} (${index + 1} of ${items.length})` : item.name
    const labelled = (text: string): void => onProgress?.(`${label}: ${text}`)
    labelled('validating')
    return compute(item, labelled)
  }
  return mapWith(executor, BATCH_IDS.applications, items, computeWithProgress)
}

/** @param isSelected Only these applications are checked. The others still provide objects. */
export function checkApplications(
  applications: readonly Application[],
  options: ApplicationOptions,
  executor: Executor = IN_ORDER,
  isSelected: (application: Application) => boolean = () => true,
): readonly ApplicationResult[] {
  const otherApplicationsOf = otherApplicationsFinder(applications)
  return mapApplications(
    applications.filter(isSelected),
    { executor, onProgress: options.onProgress },
    (application, onProgress) =>
      storedResult({
        sides: [
          {
            application,
            options: {
              ...options,
              ...otherApplicationsOf(application),
              environment: environmentOf(application, options.environment),
              onProgress,
            },
          },
        ],
        hasGuesses: Boolean(application.guesses?.length),
        compute: ([recorded]) => checkApplication(application, recorded!),
        findingsOf: ({ findings }) => findings,
      }),
  )
}
