/** `node scripts/gitops/record.ts`: records what real Flux and Argo CD do with cases of `tests/gitops/`. */
import { spawnSync } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve, sep } from 'node:path'
import { parse } from 'yaml'
import { READY, RECORDING_SUFFIX, type RecordedRevision, readCase, recordingPath } from './case.ts'

const HELP = `usage: node scripts/gitops/record.ts CASE.yaml...

Records each case in a new real cluster, in a network namespace that has only loopback. A case is below a folder named
flux or argocd. This needs Linux and root. tests/gitops/README.md lists the programs that must be on PATH.

  GITOPS_SOURCES  the folder with the checkouts of the controllers, for their CRDs and default settings
  KUBE            the binary of the real control plane
  ORACLE          the folder with up.sh, down.sh and fakelet.py (default ../shared/oracle)`

const TOOLS = ['flux', 'argocd']
const SCRATCH = join(tmpdir(), 'kubefold-gitops')
const TIMEOUT_MILLIS = 300_000

function runIsolated(tool: string, folder: string, ...casePath: readonly string[]): void {
  const namespaces = ['--net', '--pid', '--mount-proc', '--kill-child']
  const command = [process.execPath, join(import.meta.dirname, 'isolated.ts'), tool, folder, ...casePath]
  const { status, error } = spawnSync('unshare', [...namespaces, ...command], {
    stdio: 'inherit',
    timeout: TIMEOUT_MILLIS,
    killSignal: 'SIGKILL',
  })
  if (status !== 0) throw new Error(`${error?.message ?? 'the recorder failed'}. The logs are in ${folder}/log`)
}

/** The stored state of a cluster that has the tool's CRDs. Starting a copy is much quicker than installing them again. */
function preparedCluster(tool: string): string {
  const prepared = join(SCRATCH, tool)
  if (existsSync(prepared)) return prepared
  const folder = mkdtempSync(join(SCRATCH, 'preparing-'))
  runIsolated(tool, folder)
  renameSync(folder, prepared)
  return prepared
}

function printRecording(casePath: string): void {
  const revisions: readonly RecordedRevision[] = parse(readFileSync(recordingPath(casePath), 'utf8'))
  for (const [index, { statuses, applied, pruned }] of revisions.entries()) {
    console.log(`${casePath}, revision ${index + 1}: ${Object.keys(applied).length} applied, ${pruned.length} pruned`)
    for (const [title, status] of Object.entries(statuses)) if (status !== READY) console.log(`    ${title}: ${status}`)
  }
}

function record(casePath: string): void {
  const tool = resolve(casePath)
    .split(sep)
    .findLast((name) => TOOLS.includes(name))
  if (!tool) throw new Error(`move the case below a folder named ${TOOLS.join(' or ')}`)
  readCase(casePath)
  const folder = mkdtempSync(join(SCRATCH, 'case-'))
  cpSync(preparedCluster(tool), folder, { recursive: true })
  runIsolated(tool, folder, casePath)
  rmSync(folder, { recursive: true })
  printRecording(casePath)
}

const casePaths = process.argv.slice(2).filter((path) => !path.endsWith(RECORDING_SUFFIX))
if (casePaths.length === 0 || casePaths.includes('--help') || !process.env.GITOPS_SOURCES || !process.env.KUBE) {
  console.error(HELP)
  process.exit(2)
}
mkdirSync(SCRATCH, { recursive: true })
for (const casePath of casePaths) {
  try {
    record(casePath)
  } catch (error) {
    console.error(`${casePath}: ${(error as Error).message}`)
    process.exitCode = 1
  }
}
