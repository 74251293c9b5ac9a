/**
 * The kubeconfig of a served cluster: the server address, the CA certificate and the administrator's credentials.
 *
 * The context is named `kubernetes-admin@kubefold`. It replaces that of an earlier server in the same file, and other
 * contexts are kept. Servers that run at once therefore each need their own file, and `--port 0`.
 */
import { accessSync, constants, existsSync, lstatSync, mkdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, resolve } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { shellWord } from '../../engine/std/shell-word.ts'
import { UsageError } from '../arguments/command.ts'
import { isStream } from '../disk/destination.ts'
import { writeFiles } from '../disk/write-files.ts'
import type { Certificates } from './certificates.ts'
import { mergeKubeconfig, resemblesKubeconfig } from './kubeconfig-merge.ts'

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

const LOCK_TIMEOUT = 2000
const LOCK_RETRY = 20

/** Takes the lock that kubectl and kind take, and returns its path. */
async function lock(path: string): Promise<string> {
  const lockPath = `${path}.lock`
  for (let waited = 0; ; waited += LOCK_RETRY) {
    try {
      writeFiles([{ path: lockPath, contents: '', mustBeNew: true }])
      return lockPath
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error
    }
    if (waited >= LOCK_TIMEOUT) throw new Error(`it is locked. If no program is writing it, delete "${lockPath}"`)
    await setTimeout(LOCK_RETRY)
  }
}

/** Copies a file to `PATH.bak`, or to `PATH.bak.2` and so on. No earlier copy is overwritten. */
function backUp(path: string): string {
  let backup = `${path}.bak`
  for (let number = 2; lstatSync(backup, { throwIfNoEntry: false }); number++) backup = `${path}.bak.${number}`
  writeFiles([{ path: backup, contents: readFileSync(path), isPrivate: true, mustBeNew: true }])
  return backup
}

/** A file that is no kubeconfig at all is replaced. A damaged kubeconfig is not, because it has the user's credentials. */
function mergedText(path: string, text: string): string {
  if (!existsSync(path)) return text
  accessSync(path, constants.R_OK | constants.W_OK)
  const existing = readFileSync(path)
  try {
    return mergeKubeconfig(new TextDecoder('utf-8', { fatal: true }).decode(existing), text)
  } catch (error) {
    if (resemblesKubeconfig(existing.toString()))
      throw new Error(`${(error as Error).message}. It was left unchanged. Choose another file with --write-kubeconfig`)
    console.error(`warning: "${path}" was not a kubeconfig. Its contents are now in "${backUp(path)}".`)
    return text
  }
}

/** Merges `text` into the file in one step. It then holds a private key, so only its owner can read it. */
export async function writeKubeconfig(path: string, text: string): Promise<void> {
  let lockPath: string | undefined
  try {
    // A pipe or a device has nothing to merge with.
    if (isStream(path)) return writeFiles([{ path, contents: text }])
    mkdirSync(dirname(path), { recursive: true, mode: 0o700 })
    lockPath = await lock(path)
    writeFiles([{ path, contents: mergedText(path, text), isPrivate: true }])
  } catch (error) {
    throw new UsageError(`cannot write the kubeconfig "${path}": ${(error as Error).message}`)
  } finally {
    if (lockPath) rmSync(lockPath, { force: true })
  }
}

function isOwnFile(path: string): boolean {
  const entry = lstatSync(path, { throwIfNoEntry: false })
  return entry?.isFile() === true && entry.nlink === 1 && entry.uid === (process.getuid?.() ?? entry.uid)
}

/**
 * Writes the kubeconfig in the temporary directory, and returns its path. Other users can create entries there, but not replace
 * ours, so the file is either created exclusively or already ours.
 */
export async function writeDefaultKubeconfig(port: number, text: string): Promise<string> {
  const path = resolve(tmpdir(), `kubefold-${port}.kubeconfig`)
  try {
    mkdirSync(dirname(path), { recursive: true, mode: 0o700 })
    writeFiles([{ path, contents: text, isPrivate: true, mustBeNew: true }])
    return path
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST')
      throw new UsageError(`cannot write the kubeconfig "${path}": ${(error as Error).message}`)
  }
  if (!isOwnFile(path))
    throw new UsageError(`"${path}" is not a regular file of yours. Choose another file with --write-kubeconfig`)
  await writeKubeconfig(path, text)
  return path
}

/** The command that points kubectl at `path`: for PowerShell on Windows, and for a POSIX shell elsewhere. */
export function useKubeconfigCommand(path: string, platform: NodeJS.Platform): string {
  if (platform === 'win32') return `$env:KUBECONFIG = '${path.replaceAll("'", "''")}'`
  return `export KUBECONFIG=${shellWord(path)}`
}
