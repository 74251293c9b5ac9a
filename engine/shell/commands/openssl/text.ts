/** The `-text` output for certificates and CSRs. */
import type { Certificate, CertificateRequest, Subject } from '../../../std/certificate.ts'
import { instantOf } from '../../../std/time.ts'
import { strftime } from '../strftime.ts'
import { type Extension, extensionsIn, formatExtension, isAuthorityExtension } from './extensions.ts'

export const certificateDate = (timestamp: string): string => strftime(instantOf(timestamp) ?? 0, '%b %e %T %Y GMT')

/** `O = dev, CN = dana` */
export const formatSubject = (subject: Subject): string =>
  subject.map(([name, value, isJoined], at) => `${at === 0 ? '' : isJoined ? ' + ' : ', '}${name} = ${value}`).join('')

export const isSelfSigned = ({ issuer, commonName, isAuthority }: Certificate): boolean =>
  issuer === commonName && isAuthority

/** The issuer of a self-signed certificate is its whole subject. */
export const formatIssuer = (certificate: Certificate): string =>
  formatSubject(isSelfSigned(certificate) ? certificate.subject : [['CN', certificate.issuer]])

const KEY = `        Subject Public Key Info:
            Public Key Algorithm: rsaEncryption
                Public-Key: (2048 bit)
`

const SIGNED = '    Signature Algorithm: sha256WithRSAEncryption\n'

/** Real tools mark the constraints of a root CA as critical, which `certificateText` leaves out. */
export const certificateExtensions = (certificate: Certificate, text: string): readonly Extension[] =>
  extensionsIn(text, 'CERTIFICATE').map((extension) =>
    isSelfSigned(certificate) && isAuthorityExtension(extension) ? { ...extension, isCritical: true } : extension,
  )

function extensionList(heading: string, extensions: readonly Extension[], depth: number): string {
  const indent = ' '.repeat(depth)
  const text = extensions.map((extension) => formatExtension(extension, `${indent}    `)).join('')
  return text && `${indent}${heading}:\n${text}`
}

export const formatCertificate = (certificate: Certificate, text: string): string => `Certificate:
    Data:
        Version: 3 (0x2)
        Signature Algorithm: sha256WithRSAEncryption
        Issuer: ${formatIssuer(certificate)}
        Validity
            Not Before: ${certificateDate(certificate.from)}
            Not After : ${certificateDate(certificate.until)}
        Subject: ${formatSubject(certificate.subject)}
${KEY}${extensionList('X509v3 extensions', certificateExtensions(certificate, text), 8)}${SIGNED}`

export const formatCertificateRequest = ({ subject }: CertificateRequest, text: string): string => `Certificate Request:
    Data:
        Version: 1 (0x0)
        Subject: ${formatSubject(subject)}
${KEY}        Attributes:
${extensionList('Requested Extensions', extensionsIn(text, 'CERTIFICATE REQUEST'), 12) || '            (none)\n'}${SIGNED}`
