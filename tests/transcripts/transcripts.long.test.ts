/**
 * Replays every transcript and checks that the output is unchanged and that only marked commands fail. Regenerate the
 * output with `npx vitest run tests/transcripts --update` and review the diff.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { ADD_ONS } from '../../engine/cluster/presets/add-ons.ts'
import { type ClusterOptions, cluster } from '../../engine/index.ts'
import { replayTranscript } from '../helpers/transcript.ts'

const FOLDER = import.meta.dirname

/** Overrides for transcripts that need something other than the default three-node cluster. */
const CLUSTERS: Readonly<Record<string, ClusterOptions>> = {
  'calico.txt': { nodes: 1, bare: true },
  'control-plane.txt': { nodes: 2, controlPlanes: 1 },
  'control-plane-firewall.txt': { nodes: 2, controlPlanes: 1 },
  'control-plane-secrets.txt': { nodes: 1, controlPlanes: 1 },
  'device-taint-rules.txt': { nodes: 1 },
  'etcd-data-files.txt': { nodes: 1, controlPlanes: 1 },
  'control-plane-tools.txt': { nodes: 1, controlPlanes: 1 },
  'metrics-control-plane.txt': { nodes: 1, controlPlanes: 1 },
  'control-plane-restore.txt': { nodes: 2, controlPlanes: 1 },
  'scheduler-configuration.txt': { nodes: 3, controlPlanes: 1 },
  'flannel-backends.txt': { nodes: 2 },
  'flannel-subnet-file.txt': { nodes: 1, controlPlanes: 1 },
  'kubectl-on-a-node.txt': { nodes: 1, controlPlanes: 1 },
  'node-inspection.txt': { nodes: 1, controlPlanes: 1 },
  'kubeadm.txt': { nodes: 2, bare: true },
  'kubeadm-config.txt': { nodes: 1, bare: true },
  'kubeadm-phases.txt': { nodes: 1, controlPlanes: 1 },
  'kubeadm-flags.txt': { nodes: 1, bare: true },
  'certificate-expiry.txt': { nodes: 1, controlPlanes: 1 },
  'kube-proxy-stopped.txt': { nodes: 1, controlPlanes: 1 },
  'kubeadm-cri-socket.txt': { nodes: 1, bare: true },
  'kubeadm-reset.txt': { nodes: 2, bare: true },
  'kubeadm-refusals.txt': { nodes: 2, bare: true },
  'kubeadm-as-printed.txt': { nodes: 1, bare: true },
  'kubeadm-join-control-plane.txt': { nodes: 1, controlPlanes: 3, bare: true },
  'kubeadm-preparation.txt': { nodes: 1, bare: true },
  'kube-proxy-modes.txt': { nodes: 1, bare: true },
  'kubeadm-upgrade.txt': { nodes: 1, controlPlanes: 1, version: 'v1.35.7' },
  'kubeadm-v1.37.txt': { nodes: 1, controlPlanes: 1, version: 'v1.36.3' },
  'kubeadm-upgrade-refusals.txt': { nodes: 1, controlPlanes: 1, version: 'v1.34.10' },
  'three-control-planes.txt': { nodes: 2, controlPlanes: 3 },
  'three-control-planes-etcd.txt': { nodes: 2, controlPlanes: 3 },
}

const names = readdirSync(FOLDER).filter((name) => name.endsWith('.txt'))

test('there are transcripts', () => {
  expect(names.length).toBeGreaterThanOrEqual(15)
})

for (const name of names)
  test(`transcript ${name}`, async () => {
    const path = join(FOLDER, name)
    const cloud = name.startsWith('cloud-')
    const options = { nodes: 3, files: ADD_ONS, ...(cloud && { cloud }), ...CLUSTERS[name] }
    const { text, problems } = replayTranscript(cluster(options).world(), readFileSync(path, 'utf8'))
    expect.soft(problems).toEqual([])
    await expect(text.toWellFormed()).toMatchFileSnapshot(path)
  })
