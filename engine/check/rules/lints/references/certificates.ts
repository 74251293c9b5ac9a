/**
 * Checks the certificates with which cert-manager secures the Services that the API server calls, such as those of webhooks.
 *
 * Upstream: cert-manager (pkg/controller/cainjector), k8s.io/apiserver (pkg/util/webhook)
 */

import { fieldAt, itemsAt, rootFieldOf, specFieldOf, stringAt, stringsAt } from '../../../../links/fields.ts'
import { CERT_MANAGER } from '../../../../links/rows/operators.ts'
import { textOfBase64 } from '../../../../std/base64.ts'
import { joinNames, quote } from '../../../findings/wording.ts'
import { type ReferenceByName, targetTitle } from '../../../load/references/edge.ts'
import { referencesByNameOf } from '../../../load/references/edges.ts'
import { placeText } from '../../../model/findings/finding.ts'
import { groupOf, titleOf } from '../../../model/objects/identity.ts'
import type { Manifest } from '../../../model/objects/manifest.ts'
import { annotationText } from '../../../model/objects/metadata.ts'
import type { LintContext, LintProblem, LintResult } from '../input/lint.ts'
import type { LintInput } from '../input/lint-input.ts'
import { isReplacedLater, notInInput, referenceCheck } from './missing-targets.ts'
import { lintProblemAt, lookupsOf } from './view.ts'

const ALLOW_INJECTION = `${CERT_MANAGER}/allow-direct-injection`

/** Reports a Secret that lacks the annotation with which cert-manager may inject its CA. */
function refusedInjection({ target, path }: ReferenceByName, lintInput: LintInput): readonly LintProblem[] {
  const secrets = target.kind === 'Secret' ? lookupsOf(lintInput).inCluster.find(target) : []
  const allowsInjection = ({ object }: Manifest): boolean => annotationText(object, ALLOW_INJECTION) === 'true'
  if (secrets.length === 0 || secrets.some(allowsInjection)) return []
  return [
    lintProblemAt(
      path,
      `${targetTitle(target)} does not allow the injection of its CA`,
      `Annotate the Secret with ${ALLOW_INJECTION}: "true".`,
    ),
  ]
}

const missingSources = referenceCheck(
  'ca-source',
  (edge) => `${edge.path.at(-1)}: ${notInInput(edge)}`,
  refusedInjection,
)

/** A placeholder such as `Cg==` is no certificate. */
const PEM_START = '-----BEGIN CERTIFICATE-----'

/** Whether every caBundle of a webhook configuration, a CRD or an APIService already holds a certificate. */
function hasOwnCaBundles(manifest: Manifest): boolean {
  const spec = specFieldOf(manifest)
  const webhooks = itemsAt(rootFieldOf(manifest.object), 'webhooks')
  const bundles =
    webhooks.length > 0
      ? webhooks.map((webhook) => stringAt(webhook, 'clientConfig', 'caBundle'))
      : [stringAt(spec, 'caBundle') ?? stringAt(spec, 'conversion', 'webhook', 'clientConfig', 'caBundle')]
  return bundles.every((bundle) => textOfBase64(bundle ?? '').includes(PEM_START))
}

export function missingCaSources(manifest: Manifest, context: LintContext): LintResult {
  if (hasOwnCaBundles(manifest)) return undefined
  const malformed = referencesByNameOf(manifest, 'ca-source').find(
    ({ target }) => target.namespace === '' && !isReplacedLater(target.name),
  )
  if (!malformed) return missingSources(manifest, context)
  return lintProblemAt(
    malformed.path,
    `${malformed.path.at(-1)}: "${malformed.target.name}" has no namespace`,
    'Write it as NAMESPACE/NAME.',
  )
}

const dnsNamesOf = (certificate: Manifest): readonly string[] => stringsAt(specFieldOf(certificate), 'dnsNames')

/** In a certificate, a wildcard stands for exactly one label. */
const certificateNameCovers = (name: string, host: string): boolean =>
  isReplacedLater(name) || [host, host.replace(/^[^.]*/, '*')].includes(name.toLowerCase())

/** The Certificates whose Secrets the Pods of a Service use. */
function servedCertificates(lintInput: LintInput, { target }: ReferenceByName): readonly Manifest[] {
  const { inCluster } = lookupsOf(lintInput)
  return inCluster
    .find(target)
    .flatMap(inCluster.podsOf)
    .flatMap(({ manifest }) => referencesByNameOf(manifest, 'dependency'))
    .flatMap((edge) => inCluster.createdByOperators(edge.target))
    .map(({ from }) => from)
    .filter((creator) => groupOf(creator) === CERT_MANAGER)
}

/** Reports a webhook whose Certificate does not cover `SERVICE.NAMESPACE.svc`. A Pod that holds only a CA may issue its own. */
export function uncoveredServices(manifest: Manifest, { lintInput }: LintContext): LintResult {
  if (referencesByNameOf(manifest, 'ca-source').length === 0) return undefined
  if (fieldAt(specFieldOf(manifest), 'insecureSkipTLSVerify').value === true) return undefined
  return referencesByNameOf(manifest, 'webhook').flatMap((edge) => {
    const host = `${edge.target.name}.${edge.target.namespace}.svc`
    const served = servedCertificates(lintInput, edge)
    const certificate = served.find((candidate) => fieldAt(specFieldOf(candidate), 'isCA').value !== true)
    if (!certificate || served.flatMap(dnsNamesOf).some((name) => certificateNameCovers(name, host))) return []
    const details = [`Its dnsNames: ${joinNames(dnsNamesOf(certificate).map(quote)) || 'none'}`]
    const fix = `Add "${host}" to spec.dnsNames (${placeText(certificate.placeOf(['spec', 'dnsNames']))}).`
    return [lintProblemAt(edge.path, `${titleOf(certificate)} is not valid for "${host}"`, fix, details)]
  })
}
