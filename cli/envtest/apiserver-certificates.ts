/**
 * The serving certificate and the client CA that the flags of kube-apiserver name.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/server/options/serving.go
 */
import { X509Certificate } from 'node:crypto'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { createSecureContext } from 'node:tls'
import { UsageError } from '../arguments/command.ts'
import { readTextFile } from '../disk/text-file.ts'
import { writeFiles } from '../disk/write-files.ts'
import { type Certificates, generateCertificates, type KeyPair } from '../serve/certificates.ts'
import type { ApiServerFlags } from './apiserver-flags.ts'

function readKeyPair(certPath: string, keyPath: string): KeyPair {
  const pair = {
    cert: readTextFile(certPath, 'the serving certificate'),
    key: readTextFile(keyPath, 'the serving key'),
  }
  try {
    createSecureContext(pair)
    return pair
  } catch (error) {
    throw new UsageError(
      `"${certPath}" and "${keyPath}" are not a PEM certificate and its key: ${(error as Error).message}`,
    )
  }
}

/** As upstream, a certificate directory without a certificate receives the generated one. */
function servingKeyPair({ text }: ApiServerFlags, generated: Certificates): KeyPair {
  const certFile = text('tls-cert-file')
  const keyFile = text('tls-private-key-file')
  const folder = text('cert-dir')
  if (certFile && keyFile) return readKeyPair(certFile, keyFile)
  if (certFile || keyFile) throw new UsageError('--tls-cert-file and --tls-private-key-file must be given together')
  if (!folder) return generated.server
  const certPath = join(folder, 'apiserver.crt')
  const keyPath = join(folder, 'apiserver.key')
  if (existsSync(certPath) || existsSync(keyPath)) return readKeyPair(certPath, keyPath)
  try {
    const chain = `${generated.server.cert.trim()}\n${generated.authority.cert.trim()}\n`
    writeFiles([
      { path: certPath, contents: chain, folderMode: 0o777 },
      { path: keyPath, contents: generated.server.key, isPrivate: true },
    ])
  } catch (error) {
    throw new UsageError(`cannot write to --cert-dir "${folder}": ${(error as Error).message}`)
  }
  return generated.server
}

function readClientAuthority(path: string): string {
  const bundle = readTextFile(path, '--client-ca-file')
  try {
    new X509Certificate(bundle)
    return bundle
  } catch {
    throw new UsageError(`--client-ca-file "${path}" does not contain a PEM certificate`)
  }
}

export async function certificatesFor(flags: ApiServerFlags): Promise<Certificates> {
  const generated = await generateCertificates()
  const clientCaFile = flags.text('client-ca-file')
  return {
    ...generated,
    server: servingKeyPair(flags, generated),
    ...(clientCaFile && { clientAuthority: readClientAuthority(clientCaFile) }),
  }
}
