/** Pre-pulls the control plane images during preflight, so that image pulls do not cause downtime later. */
import { IMAGE_NAMES, imageOf } from './config/cluster-configuration.ts'
import { clusterOptionsOf } from './configuration.ts'
import { pullImage } from './images.ts'
import { isIgnored } from './preflight.ts'
import { printStep, type Step } from './workflow.ts'

const pullStep =
  (name: (typeof IMAGE_NAMES)[number]): Step =>
  (ctx) => {
    const result = pullImage(ctx, imageOf(clusterOptionsOf(ctx), name))
    if (result.fatalError === undefined) return result
    if (isIgnored(ctx, 'ImagePull')) return { err: `\t[WARNING ImagePull]: ${result.fatalError}\n` }
    const err = `[preflight] Some fatal errors occurred:\n\t[ERROR ImagePull]: ${result.fatalError}\n`
    return { err, fatalError: 'error execution phase preflight: preflight checks failed' }
  }

export const prePullSteps = (phase: string): readonly Step[] => [
  printStep(
    `[${phase}] Pulling images required for setting up a Kubernetes cluster`,
    `[${phase}] This might take a minute or two, depending on the speed of your internet connection`,
    `[${phase}] You can also perform this action beforehand using 'kubeadm config images pull'`,
  ),
  ...IMAGE_NAMES.map(pullStep),
]
