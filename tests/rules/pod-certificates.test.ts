/** The request that the kubelet makes for a `podCertificate` volume must be one that a real signer can read. */
import 'reflect-metadata'
import { createPublicKey } from 'node:crypto'
import { Pkcs10CertificateRequest } from '@peculiar/x509'
import { expect, test } from 'vitest'
import { cluster as newCluster } from '../../engine/index.ts'
import { output, pod } from './fixtures.ts'

const podCertificate = { signerName: 'example.com/shop', keyType: 'RSA3072', credentialBundlePath: 'all.pem' }

const podWithCertificate = (name) =>
  pod(name, {
    volumes: [{ name: 'v', projected: { sources: [{ podCertificate }] } }],
    container: { volumeMounts: [{ name: 'v', mountPath: '/v' }] },
  })

function requestedKey({ spec }) {
  const request = new Pkcs10CertificateRequest(Buffer.from(spec.stubPKCS10Request, 'base64'))
  return createPublicKey({ key: Buffer.from(request.publicKey.rawData), format: 'der', type: 'spki' })
}

test('each Pod requests a certificate for an RSA key of its own, of a size that the API server accepts', () => {
  const cluster = newCluster({ nodes: 1 })
  cluster.apply([podWithCertificate('one'), podWithCertificate('two')])
  cluster.advance('10s')
  const [one, two] = JSON.parse(output(cluster, 'kubectl get podcertificaterequests -o json')).items.map(requestedKey)
  expect(one.asymmetricKeyDetails).toEqual({ modulusLength: 3072, publicExponent: 65537n })
  expect(one.equals(two)).toBe(false)
})
