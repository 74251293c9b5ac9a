/**
 * Lints about the hosts of an Ingress that get no valid certificate.
 *
 * Upstream: pkg/controller/certificate-shim of cert-manager (validateIngressTLSBlock)
 */

import type { Ingress, IngressTLS } from '../../../api/types.generated.ts'
import { TLS_ACME_ANNOTATION } from '../../../api/well-known-names.ts'
import { specFieldOf, stringAt, stringsAt } from '../../../links/fields.ts'
import { coversHost, ruleHostsOf, tlsHostsOf, unmatchedTlsHosts } from '../../../links/ingress/hosts.ts'
import { CERT_MANAGER } from '../../../links/rows/operators.ts'
import { memoize } from '../../../std/cache.ts'
import { wildcardOf } from '../../../std/host.ts'
import { jsonListAt } from '../../../std/json-value.ts'
import { unique } from '../../../std/lists.ts'
import { isMisspelling } from '../../../std/similar-name.ts'
import { unseen } from '../../findings/doubts.ts'
import { joinNames, quote } from '../../findings/wording.ts'
import { traefikHostsOf, traefikSecretOf } from '../../load/references/traefik.ts'
import { placeText } from '../../model/findings/finding.ts'
import { isBuiltIn, namespaceOf, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { clusterInventoriesOf } from './input/cluster-index.ts'
import { hasDummyValue } from './input/dummy-values.ts'
import type { LintContext, LintProblem, LintResult, Lints } from './input/lint.ts'
import type { LintInput } from './input/lint-input.ts'
import { isReplacedLater } from './references/missing-targets.ts'
import { lookupsOf } from './references/view.ts'

const covers = (name: string, host: string): boolean =>
  coversHost(name, host) || isReplacedLater(name) || isReplacedLater(host)

const listOf = (hosts: readonly string[]): string => joinNames(hosts.map(quote))

/** Two different variables may stand for the same host, but get different dummy values. */
function hasMadeUpHosts(manifest: Manifest, lintInput: LintInput): boolean {
  const ruleHosts = jsonListAt(manifest.object, 'spec', 'rules').map((_, index) => ['rules', index, 'host'])
  const fields = [['tls'], ['routes'], ['dnsNames'], ...ruleHosts]
  return fields.some((field) => hasDummyValue(lintInput, manifest, ['spec', ...field]))
}

/** The Certificates of the manifests that write a Secret. */
const certificatesFor = (secretName: string, namespace: string, lintInput: LintInput): readonly Manifest[] =>
  lookupsOf(lintInput)
    .inCluster.ofKindInNamespace({ kind: 'Certificate', group: CERT_MANAGER, namespace })
    .filter((certificate) => stringAt(specFieldOf(certificate), 'secretName') === secretName)

/** Without variables, each of which would cover every host. */
const securedHostsInCluster = memoize((lintInput: LintInput): readonly string[] =>
  clusterInventoriesOf(lintInput)
    .flatMap(({ all }) => all<Ingress>('Ingress'))
    .flatMap(({ object }) => tlsHostsOf(object))
    .filter((host) => !isReplacedLater(host)),
)

/** Whether the wildcard covers the host, apart from a typing error or the top-level domain. */
function nearlyCovers(name: string, host: string): boolean {
  const wanted = wildcardOf(host)
  const withoutDomain = (text: string): string => text.slice(0, text.lastIndexOf('.'))
  return isMisspelling(name, wanted) || withoutDomain(name) === withoutDomain(wanted)
}

/** A host without TLS can be meant, so it counts only beside a TLS host that no rule has, or a wildcard that nearly covers it. */
function mismatchedHosts(ingress: Ingress, { lintInput, manifest }: LintContext): LintResult {
  const { uncovered, unused } = unmatchedTlsHosts(ingress, securedHostsInCluster(lintInput), covers)
  if (uncovered.length === 0 || hasMadeUpHosts(manifest, lintInput)) return undefined
  if (unused.length > 0) {
    const message = `spec.tls lists ${listOf(unused)}, which no rule has, and not the host ${listOf(uncovered)}`
    // ingress-nginx and Traefik choose a certificate by its own names, which are those of spec.tls only if cert-manager issues it.
    const hasTypo = uncovered.some((host) => unused.some((name) => isMisspelling(name, host)))
    const doubt = !hasTypo && !issuerAnnotationOf(ingress) && unseen('the certificate may cover the host all the same')
    return { message, value: unused[0], doubt }
  }
  const wildcards = tlsHostsOf(ingress).filter((name) => name.startsWith('*.'))
  return uncovered
    .filter((host) => wildcards.some((name) => nearlyCovers(name, host)))
    .map((host) => ({
      message: `spec.tls lists ${listOf(wildcards)}, which does not cover the similar host "${host}"`,
      path: ['spec', 'rules'],
      value: host,
    }))
}

/** The hosts that a route serves with each Secret. */
function securedHostsOf(manifest: Manifest, lintInput: LintInput): readonly (readonly [string, readonly string[]])[] {
  const secret = traefikSecretOf(manifest)
  if (secret) return [[secret, traefikHostsOf(manifest)]]
  const { inventory } = lookupsOf(lintInput)
  const ingress = isBuiltIn(manifest, 'Ingress')
    ? inventory.all<Ingress>('Ingress').find((one) => one.manifest === manifest)?.object
    : undefined
  return (ingress?.spec?.tls ?? []).map(({ secretName = '', hosts = [] }) => [secretName, hosts])
}

function uncertifiedHosts(manifest: Manifest, { lintInput }: LintContext): LintResult {
  return securedHostsOf(manifest, lintInput).flatMap(([secretName, hosts]) => {
    const certificates = certificatesFor(secretName, namespaceOf(manifest), lintInput)
    const names = certificates
      .map(specFieldOf)
      .flatMap((spec) => [...stringsAt(spec, 'dnsNames'), ...[stringAt(spec, 'commonName') ?? []].flat()])
    const uncovered = hosts.filter((host) => !names.some((name) => covers(name, host)))
    const [certificate] = certificates
    if (!certificate || uncovered.length === 0) return []
    if ([manifest, ...certificates].some((one) => hasMadeUpHosts(one, lintInput))) return []
    return {
      message: `${titleOf(certificate)}, which writes its TLS Secret "${secretName}", is not valid for ${listOf(uncovered)}`,
      details: [`Its names: ${listOf(unique(names)) || 'none'}`],
      fix: `Correct the host, or add it to spec.dnsNames (${placeText(certificate.placeOf(['spec', 'dnsNames']))}).`,
    }
  })
}

const ISSUER_ANNOTATIONS = [`${CERT_MANAGER}/cluster-issuer`, `${CERT_MANAGER}/issuer`]

/** cert-manager read this prefix until v0.11. */
const FORMER_PREFIX = 'certmanager.k8s.io/'

const issuerAnnotationOf = ({ metadata }: Ingress): string | undefined =>
  ISSUER_ANNOTATIONS.find((key) => metadata?.annotations?.[key])

/** With `kubernetes.io/tls-acme`, the default issuer provides the certificate anyway. */
function misspeltIssuerAnnotation({ metadata: { annotations = {} } }: Ingress): LintResult {
  if (annotations[TLS_ACME_ANNOTATION] === 'true') return undefined
  return Object.keys(annotations).flatMap((key) => {
    const current = key.replace(FORMER_PREFIX, `${CERT_MANAGER}/`)
    const meant = ISSUER_ANNOTATIONS.find((known) => known === current || isMisspelling(known, current))
    if (!meant || meant === key) return []
    const path = ['metadata', 'annotations', key]
    return { message: `cert-manager does not read the annotation ${key}`, path, fix: `Did you mean ${meant}?` }
  })
}

/** A Certificate has the name of its Secret and belongs to one Ingress, so it never gets the hosts of a second one. */
function sharedSecrets(ingress: Ingress, lintInput: LintInput): readonly LintProblem[] {
  const others = lookupsOf(lintInput)
    .inventory.allInNamespace<Ingress>('Ingress', ingress.metadata.namespace ?? '')
    .filter(({ name, object }) => name < ingress.metadata.name && issuerAnnotationOf(object))
  return (ingress.spec?.tls ?? []).flatMap(({ secretName, hosts = [] }) => {
    const lacksHosts = (other: Ingress): boolean =>
      hosts.some((host) => !tlsHostsOf(other).some((name) => covers(name, host)))
    const rival = others.find(
      ({ object }) => object.spec?.tls?.some((tls) => tls?.secretName === secretName) && lacksHosts(object),
    )
    if (!rival || !secretName) return []
    return {
      message: `Ingress "${rival.name}" asks cert-manager for the same Secret "${secretName}", for other hosts`,
      value: secretName,
      fix: 'Give each Ingress a secretName of its own.',
    }
  })
}

function unissuedCertificates(ingress: Ingress, { lintInput, manifest }: LintContext): LintResult {
  const entries = ingress.spec?.tls ?? []
  const hasCertificate = ({ secretName = '' }: IngressTLS): boolean =>
    certificatesFor(secretName, namespaceOf(manifest), lintInput).length > 0
  // With Certificates of their own, the Secrets do not depend on the annotation.
  if (entries.length > 0 && entries.every(hasCertificate)) return undefined
  const annotation = issuerAnnotationOf(ingress)
  if (!annotation) return misspeltIssuerAnnotation(ingress)
  if (entries.length === 0) {
    const secured = securedHostsInCluster(lintInput)
    if (ruleHostsOf(ingress).every((host) => secured.some((name) => covers(name, host)))) return undefined
    const message = `it has the annotation ${annotation}, but no spec.tls`
    const doubt = unseen('a proxy in front of the cluster may terminate TLS')
    return { message, path: ['metadata', 'annotations', annotation], doubt }
  }
  const incomplete = entries.flatMap(({ hosts, secretName }, index) => {
    if (hosts?.length && secretName) return []
    const message = `it has the annotation ${annotation}, but spec.tls[${index}] has no ${secretName ? 'hosts' : 'secretName'}`
    return { message, path: ['spec', 'tls', `${index}`] }
  })
  return hasMadeUpHosts(manifest, lintInput) ? incomplete : [...incomplete, ...sharedSecrets(ingress, lintInput)]
}

export const TLS_HOSTS: Lints = {
  'tls-host-mismatch': {
    subject: 'Ingress',
    description:
      'An Ingress has a host in spec.rules that is missing from spec.tls, and also a host in spec.tls that is missing from spec.rules.',
    why: "The host of the rule is served with the controller's default certificate, which clients reject.",
    fix: 'Use the same hosts in spec.tls and spec.rules.',
    field: 'spec.tls',
    check: mismatchedHosts,
  },
  'host-not-in-certificate': {
    subject: 'Manifest',
    description: 'An Ingress or a Traefik IngressRoute serves a host that its cert-manager Certificate does not list.',
    why: 'Clients reject the connection because the host name does not match.',
    fix: "Add the host of the Ingress or IngressRoute to the Certificate's spec.dnsNames.",
    field: 'spec.tls',
    check: uncertifiedHosts,
  },
  'certificate-not-issued': {
    subject: 'Ingress',
    description: 'An Ingress names a cert-manager issuer, but cert-manager cannot create its certificate.',
    why: 'Without a certificate for the host, the controller serves its default one, which clients reject.',
    fix: 'Give each entry of spec.tls both hosts and a secretName.',
    field: 'spec.tls',
    check: unissuedCertificates,
  },
}
