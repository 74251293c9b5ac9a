/**
 * Finds the applications at the root of a repository of which kubefold does not know how, or whether, they are deployed. An application is
 * known if the user named it, if it is the only one, or if a deploy command or a GitOps root leads to it. The readers of those commands
 * and roots add doubts of their own, for each step that they do not understand.
 *
 * A file may be unused if the repository has deploy commands or GitOps objects and none of them names it. Without
 * those, it may be unused if another file defines the same objects, as `web-old.yaml` does beside `web.yaml`. Even a
 * failure that is beyond repair is then only a warning.
 */

import { groupBy } from '../../../std/group-by.ts'
import { unique } from '../../../std/lists.ts'
import { causeUnder } from '../../findings/rule.ts'
import { notEvaluatedRule } from '../../findings/sources/not-evaluated.ts'
import type { Application } from '../../model/applications/application.ts'
import type { Doubt } from '../../model/findings/doubt.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { kindOf, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { type CommandFinder, manifestFilesOf, onlyFile } from '../files/pipeline-commands.ts'
import type { Scope } from './scope.ts'

export interface DeploymentFacts {
  readonly scope: Scope
  /** Finds the commands that deploy, as opposed to dry runs. */
  readonly deploymentsOf: CommandFinder
  /** Commands or GitOps roots name some of what the repository deploys. */
  readonly listsDeployments: boolean
  /** The findings that belong to no application. They include one for each tool that kubefold does not evaluate. */
  readonly findings: readonly Finding[]
  /** The user has given values for the charts. */
  readonly hasValues: boolean
}

const NOT_NAMED: Doubt = { about: 'use', reason: 'no command or GitOps root that kubefold understands names it' }

const NOT_APPLIED: Doubt = { about: 'use', reason: 'the commands apply other files beside it, but not this one' }

function otherToolDoubts(findings: readonly Finding[]): readonly Doubt[] {
  return findings.flatMap((finding): readonly Doubt[] => {
    const cause = causeUnder(notEvaluatedRule, finding)
    if (!cause) return []
    const question = {
      text: `What does ${cause.tool} deploy?`,
      command: `${cause.renderCommand} | kubefold check -`,
    }
    const reason = `${cause.tool} may deploy it with other settings, and kubefold does not evaluate ${cause.tool}`
    return [{ about: 'content', reason, place: finding.place, question }]
  })
}

/** Returns a function that gives the doubt about each plain file of an application whose objects another file defines too. */
function rivalFinder(applications: readonly Application[]): (application: Application) => ReadonlyMap<string, Doubt> {
  // Many applications declare the Namespace that they share.
  const ownObjects = ({ manifests }: Application): readonly Manifest[] =>
    manifests.filter((manifest) => kindOf(manifest) !== 'Namespace')
  const definitions = groupBy(applications.flatMap(ownObjects), titleOf)
  return (application) => {
    const ownFiles = new Set(manifestFilesOf(application))
    const entries = ownObjects(application).flatMap((manifest) => {
      const rival = definitions.get(titleOf(manifest))!.find(({ place }) => !ownFiles.has(place.file))
      if (!rival) return []
      const reason = `${rival.place.file} defines ${titleOf(manifest)} too`
      return [[manifest.place.file, { about: 'use', reason, place: rival.place }] as const]
    })
    return new Map(entries)
  }
}

const isNamedByDeployment = ({ evidence }: Application): boolean =>
  evidence?.type === 'gitops-root' || (evidence?.type === 'command' && !evidence.isDryRun)

export function withUnknownDeployments(
  applications: readonly Application[],
  { scope, deploymentsOf, listsDeployments, findings, hasValues }: DeploymentFacts,
): readonly Application[] {
  if (!scope.isWholeRepository) return applications
  const byOtherTools = otherToolDoubts(findings)
  const rivalsOf = rivalFinder(applications)
  // The values of a chart's tests make no further application.
  const isAlone = unique(applications.map(({ name, path, ciValues }) => (ciValues ? path : name))).length === 1
  const isNamed = ({ type, path }: Application): boolean =>
    (type !== 'manifests' && scope.isNamed(path)) || (type === 'helm' && hasValues)

  const withUnappliedFiles = (application: Application): Application => {
    if (application.type !== 'manifests' || application.evidence?.type !== 'command') return application
    const others = manifestFilesOf(application).filter(
      (file) => deploymentsOf(onlyFile(application, file)).length === 0,
    )
    return { ...application, fileDoubts: new Map(others.map((file) => [file, NOT_APPLIED])) }
  }
  return applications.map((application): Application => {
    if (application.deployedBy || isNamedByDeployment(application)) return withUnappliedFiles(application)
    if (isNamed(application)) return application
    const doubts = [...(application.doubts ?? []), ...byOtherTools, ...(listsDeployments ? [NOT_NAMED] : [])]
    return {
      ...application,
      ...(doubts.length > 0 && { doubts }),
      ...(!isAlone && { isDeploymentUnstated: true }),
      ...(!isAlone && application.type === 'manifests' && { fileDoubts: rivalsOf(application) }),
    }
  })
}
