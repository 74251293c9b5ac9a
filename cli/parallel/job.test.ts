/** The Job of `--emit-job` and its image have what a shard needs on a real node. */
import { readFileSync } from 'node:fs'
import { expect, onTestFinished, test, vi } from 'vitest'
import { parse } from 'yaml'
import manifest from '../../package.json' with { type: 'json' }
import { runCommand } from '../../tests/helpers/run-command.ts'
import { parseFlags } from '../arguments/command.ts'
import { explore } from '../subcommands/explore.ts'
import { indexedJob } from './job.ts'

const DOCKERFILE = 'docs/examples/kubefold.Dockerfile'
const EXPLORATION = 'docs/examples/cache-operator/exploration.yaml'

const textOf = (command: 'check' | 'explore') =>
  indexedJob(parseFlags(explore, ['--emit-job']), { command, argv: [], needs: [] })

const pod = parse(textOf('explore')).spec.template.spec

test('kubefold is not process 1, so SIGTERM ends a deleted Pod before it completes its index', () => {
  expect(pod.shareProcessNamespace).toBe(true)
})

test('the root file system is read-only, and the temporary folder is writable', () => {
  const [{ securityContext, volumeMounts }] = pod.containers
  expect(securityContext.readOnlyRootFilesystem).toBe(true)
  expect(volumeMounts).toEqual([{ name: 'tmp', mountPath: '/tmp' }])
  expect(pod.volumes).toEqual([{ name: 'tmp', emptyDir: {} }])
})

test("the Dockerfile installs this version, and has a working directory and the Job's user", () => {
  const text = readFileSync(DOCKERFILE, 'utf8')
  expect(new Set(text.match(/kubefold-\S+\.tgz/g))).toEqual(new Set([`kubefold-${manifest.version}.tgz`]))
  expect(text).toMatch(/^WORKDIR \/\w+$/m)
  expect(text).toMatch(new RegExp(`^USER ${pod.securityContext.runAsUser}:`, 'm'))
  expect(textOf('check')).toContain(DOCKERFILE)
})

test.each(['check', 'explore'] as const)('the Job of %s says how to read every line of every log', (command) => {
  expect(textOf(command)).toContain(`kubectl logs -l job-name=kubefold-${command} --tail=-1 --ignore-errors |`)
})

test('an Exploration that needs a network namespace is refused', () =>
  expect(runCommand(explore, EXPLORATION, '--loopback', '--emit-job')).rejects.toThrow(
    'may not create a network namespace',
  ))

test('the Job of an Exploration has the number of shards that --shards gives', async () => {
  const write = vi.spyOn(process.stdout, 'write').mockImplementation(() => true)
  onTestFinished(() => write.mockRestore())
  await runCommand(explore, EXPLORATION, '--emit-job', '--shards=3')
  expect(parse(String(write.mock.calls[0]![0])).spec.completions).toBe(3)
})
