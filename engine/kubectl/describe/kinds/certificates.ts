/**
 * The CertificateSigningRequest describer.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/describe/describe.go
 */
import type { CertificateSigningRequest } from '../../../api/types.generated.ts'
import { type RequestedCertificate, readRequest } from '../../../kinds/certificates/request.ts'
import { requestState } from '../../../kinds/plain.ts'
import { humanDuration } from '../../../std/human-duration.ts'
import { treeAt } from '../../../std/tree.ts'
import { type Describe, eventsAbout } from '../describer.ts'
import { eventLines, field, labelText, longTime, textAt } from '../text.ts'

const listed = (title: string, values: readonly string[] = []): string =>
  values.length === 0 ? '' : `\t${title}:\t${values.join('\n\t\t')}\n`

const subjectText = ({ subject }: RequestedCertificate): string =>
  [
    'Subject:\n',
    `\tCommon Name:\t${subject.commonName?.[0] ?? ''}\n`,
    `\tSerial Number:\t${subject.serialNumber?.[0] ?? ''}\n`,
    listed('Organization', subject.organization),
    listed('Organizational Unit', subject.organizationalUnit),
    listed('Country', subject.country),
    listed('Locality', subject.locality),
    listed('Province', subject.province),
    listed('StreetAddress', subject.street),
    listed('PostalCode', subject.postalCode),
  ].join('')

function otherNamesText({ dnsNames, emails, uris, addresses }: RequestedCertificate): string {
  const names = [
    listed('DNS Names', dnsNames),
    listed('Email Addresses', emails),
    listed('URIs', uris),
    listed('IP Addresses', addresses),
  ].join('')
  return names && `Subject Alternative Names:\n${names}`
}

export const describeSigningRequest: Describe = (request) => {
  const { object, nowUnix } = request
  const events = eventsAbout(request)
  const requested = readRequest(textAt(object, 'spec', 'request'))
  const seconds = textAt(object, 'spec', 'expirationSeconds')
  return [
    field('Name', textAt(object, 'metadata', 'name')),
    field('Labels', labelText(treeAt(object, 'metadata', 'labels'))),
    field('Annotations', labelText(treeAt(object, 'metadata', 'annotations'))),
    field('CreationTimestamp', longTime(textAt(object, 'metadata', 'creationTimestamp'))),
    field('Requesting User', textAt(object, 'spec', 'username')),
    field('Signer', textAt(object, 'spec', 'signerName')),
    seconds && field('Requested Duration', humanDuration(Number(seconds) * 1000)),
    field('Status', requestState(object as unknown as CertificateSigningRequest)),
    subjectText(requested),
    otherNamesText(requested),
    eventLines(events, nowUnix),
  ].join('')
}
