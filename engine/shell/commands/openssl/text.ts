/** The `-text` output for certificates and CSRs. */
import type { Certificate, CertificateRequest, Subject } from '../../../std/certificate.ts'
import { instantOf } from '../../../std/time.ts'
import { dateText } from '../time.ts'

export const certificateDate = (timestamp: string): string => dateText(instantOf(timestamp) ?? 0, '%b %e %T %Y GMT')

/** `O = dev, CN = dana` */
export const subjectText = (subject: Subject): string => subject.map(([name, value]) => `${name} = ${value}`).join(', ')

export const namesText = (names: readonly string[]): string =>
  names.map((one) => `${/^[\d.]+$/.test(one) ? 'IP Address' : 'DNS'}:${one}`).join(', ')

const KEY = `        Subject Public Key Info:
            Public Key Algorithm: rsaEncryption
                Public-Key: (2048 bit)
`

const SIGNED = '    Signature Algorithm: sha256WithRSAEncryption\n'

/** Formats the Subject Alternative Name extension. */
const alternatives = (names: readonly string[], depth: string): string =>
  names.length > 0 ? `${depth}X509v3 Subject Alternative Name: \n${depth}    ${namesText(names)}\n` : ''

function extensions({ names, isAuthority }: Certificate): string {
  const depth = ' '.repeat(12)
  const constraints = isAuthority ? `${depth}X509v3 Basic Constraints: critical\n${depth}    CA:TRUE\n` : ''
  return constraints || names.length > 0
    ? `        X509v3 extensions:\n${constraints}${alternatives(names, depth)}`
    : ''
}

export const certificateAtLength = (found: Certificate): string => `Certificate:
    Data:
        Version: 3 (0x2)
        Signature Algorithm: sha256WithRSAEncryption
        Issuer: CN = ${found.issuer}
        Validity
            Not Before: ${certificateDate(found.from)}
            Not After : ${certificateDate(found.until)}
        Subject: ${subjectText(found.subject)}
${KEY}${extensions(found)}${SIGNED}`

export const requestAtLength = ({ subject, names }: CertificateRequest): string => `Certificate Request:
    Data:
        Version: 1 (0x0)
        Subject: ${subjectText(subject)}
${KEY}        Attributes:
${names.length > 0 ? `            Requested Extensions:\n${alternatives(names, ' '.repeat(16))}` : '            (none)\n'}${SIGNED}`
