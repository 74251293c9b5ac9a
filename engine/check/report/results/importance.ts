/**
 * Orders applications and environments for the reports that are read from the top or cut short. What Flux or Argo CD deploys comes before
 * what no tool deploys, and within each, production comes first. Names decide only the order, never a result.
 */

import { TIERS, tierOf } from '../../../links/names/tier.ts'
import type { ApplicationResult, Report } from '../../model/results/report.ts'
import { type EnvironmentResult, environmentsOf } from './environments.ts'

/** Lower is more important. */
export function importanceRank(application: ApplicationResult): number {
  const isDeployed = application.deployedBy !== undefined || application.environment !== undefined
  return (isDeployed ? 0 : TIERS.length) + TIERS.indexOf(tierOf(application))
}

export const byImportance = <One extends ApplicationResult>(applications: readonly One[]): readonly One[] =>
  applications
    .map((application) => ({ application, rank: importanceRank(application) }))
    .sort((one, other) => one.rank - other.rank)
    .map(({ application }) => application)

/** Each environment ranks as its most important application. */
export const environmentsByImportance = (report: Report): readonly EnvironmentResult[] =>
  environmentsOf(report)
    .map(({ name, applications }) => ({ name, applications: byImportance(applications) }))
    .sort((one, other) => importanceRank(one.applications[0]!) - importanceRank(other.applications[0]!))
