/** The kubeconfig of a served cluster: the server address, the CA certificate and the administrator's credentials. */
import { closeSync, fchmodSync, fstatSync, openSync, writeFileSync } from 'node:fs'
import { UsageError } from '../command.ts'
import { shellWord } from '../shell-word.ts'
import type { Certificates } from './certificates.ts'

const base64 = (text: string): string => Buffer.from(text).toString('base64')

export const kubeconfigText = (server: string, { authority, administrator }: Certificates): string => `apiVersion: v1
kind: Config
clusters:
- cluster:
    certificate-authority-data: ${base64(authority.cert)}
    server: ${server}
  name: kubefold
contexts:
- context:
    cluster: kubefold
    user: kubernetes-admin
  name: kubernetes-admin@kubefold
current-context: kubernetes-admin@kubefold
users:
- name: kubernetes-admin
  user:
    client-certificate-data: ${base64(administrator.cert)}
    client-key-data: ${base64(administrator.key)}
`

const OWNER_ONLY = 0o600

/** The file holds a private key, so an existing file is restricted too. On Windows, the ACL of its folder applies instead. */
function writePrivateFile(path: string, text: string): void {
  const file = openSync(path, 'w', OWNER_ONLY)
  try {
    if (process.platform !== 'win32' && fstatSync(file).isFile()) fchmodSync(file, OWNER_ONLY)
    writeFileSync(file, text)
  } finally {
    closeSync(file)
  }
}

export function writeKubeconfig(path: string, text: string): void {
  try {
    writePrivateFile(path, text)
  } catch (error) {
    throw new UsageError(`cannot write the kubeconfig "${path}": ${(error as Error).message}`)
  }
}

/** The command that points kubectl at `path`: for PowerShell on Windows, and for a POSIX shell elsewhere. */
export function useKubeconfigCommand(path: string, platform: NodeJS.Platform): string {
  if (platform === 'win32') return `$env:KUBECONFIG = '${path.replaceAll("'", "''")}'`
  return `export KUBECONFIG=${shellWord(path)}`
}
