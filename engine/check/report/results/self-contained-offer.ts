/** The line with which a pass names `--self-contained`, if it has assumed an object that a new cluster would not have. */

import { asksForObject } from '../../findings/doubts.ts'
import { mainNamespaceOf } from '../../load/absence/main-namespace.ts'
import { isOwnSystemObject, mayComeWithCluster } from '../../load/absence/presence.ts'
import type { ObjectName } from '../../model/applications/cluster-listing.ts'
import type { Finding } from '../../model/findings/finding.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { kindInTitle, namespaceInTitle } from '../../model/objects/identity.ts'
import type { ApplicationResult, Report } from '../../model/results/report.ts'
import { outcomeAt } from './exit-code.ts'
import { allFindings } from './findings.ts'

const OFFER = 'If these files are everything, add --self-contained to fail on missing objects that they need.'
/** `init` lists what the cluster has, so the check still passes. It does not replace a Config. */
const INIT_OFFER =
  'Missing objects pass until you list what the cluster has (`kubefold init`), or add --self-contained.'

const objectNamed = (title: string): ObjectName => ({
  kind: kindInTitle(title),
  namespace: namespaceInTitle(title) ?? '',
  name: title.split(/[ /]/).at(-1)!,
})

const isLeftOpen = (title: string): boolean => mayComeWithCluster(objectNamed(title))

const titlesIn = ({ objects }: ApplicationResult): readonly string[] => objects.map(({ object }) => object)

function assumesObject({ applications, checks }: Report): boolean {
  const defined = new Set(applications.flatMap(titlesIn))
  const wouldFail = ({ type, subject }: Assumption, mainNamespace = ''): boolean =>
    (type === 'target-assumed-to-exist' || (type === 'assumed-to-exist' && !defined.has(subject))) &&
    (!isLeftOpen(subject) ||
      (type === 'assumed-to-exist' && isOwnSystemObject({ installNamespaces: [mainNamespace] }, objectNamed(subject))))
  const inApplication = (application: ApplicationResult): boolean => {
    const namespace = mainNamespaceOf(titlesIn(application))
    return application.assumptions.some((one) => wouldFail(one, namespace) && one.subject !== `Namespace ${namespace}`)
  }
  // The result of a Check does not list its objects, so any Namespace may be its own.
  const ofChecks = checks.flatMap(({ assumptions }) => assumptions)
  return (
    applications.some(inApplication) ||
    ofChecks.some((one) => wouldFail(one) && kindInTitle(one.subject) !== 'Namespace')
  )
}

/** These ask what the bootstrap of Flux has created, which the flag does not say. */
const BOOTSTRAP_RULES = ['missing-dependency', 'missing-source', 'reconciliation-blocked']

const asksAboutObject = ({ rule, object = '', doubts = [] }: Finding): boolean =>
  !BOOTSTRAP_RULES.includes(rule) &&
  !isLeftOpen(object) &&
  doubts.some(({ question }) => question && asksForObject(question))

/** Empty if the run did not pass, or if the flag would change nothing. */
export function selfContainedOffer(report: Report, exit: number): string {
  if (!report.isClusterUnknown || outcomeAt(report, exit) !== 'passed') return ''
  if (!assumesObject(report) && !allFindings(report).some(asksAboutObject)) return ''
  return report.configFile ? OFFER : INIT_OFFER
}
