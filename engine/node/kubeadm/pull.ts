/** Pre-pulls the control plane images during preflight, so that image pulls do not cause downtime later. */
import { IMAGE_COUNT, imagesFor, pullImage } from './images.ts'
import { isIgnored } from './preflight.ts'
import { type KubeadmContext, printStep, type Step } from './workflow.ts'

const pullStep =
  (at: number, versionOf: (ctx: KubeadmContext) => string): Step =>
  (ctx) => {
    const result = pullImage(ctx, imagesFor(versionOf(ctx))[at]!)
    if (result.fails === undefined) return result
    if (isIgnored(ctx, 'ImagePull')) return { err: `\t[WARNING ImagePull]: ${result.fails}\n` }
    const err = `[preflight] Some fatal errors occurred:\n\t[ERROR ImagePull]: ${result.fails}\n`
    return { err, fails: 'error execution phase preflight: preflight checks failed' }
  }

export const prePullSteps = (phase: string, versionOf: (ctx: KubeadmContext) => string): readonly Step[] => [
  printStep(
    `[${phase}] Pulling images required for setting up a Kubernetes cluster`,
    `[${phase}] This might take a minute or two, depending on the speed of your internet connection`,
    `[${phase}] You can also perform this action beforehand using 'kubeadm config images pull'`,
  ),
  ...Array.from({ length: IMAGE_COUNT }, (_, at) => pullStep(at, versionOf)),
]
