/** Pre-pulls the control plane images during preflight, so that image pulls do not cause downtime later. */
import { IMAGE_COUNT, imagesFor, pullImage } from './images.ts'
import { isIgnored } from './preflight.ts'
import { type Desk, type Step, saying } from './workflow.ts'

const pulling =
  (at: number, versionOf: (desk: Desk) => string): Step =>
  (desk) => {
    const told = pullImage(desk, imagesFor(versionOf(desk))[at]!)
    if (told.fails === undefined) return told
    if (isIgnored(desk, 'ImagePull')) return { err: `\t[WARNING ImagePull]: ${told.fails}\n` }
    const err = `[preflight] Some fatal errors occurred:\n\t[ERROR ImagePull]: ${told.fails}\n`
    return { err, fails: 'error execution phase preflight: preflight checks failed' }
  }

export const pullingImages = (phase: string, versionOf: (desk: Desk) => string): readonly Step[] => [
  saying(
    `[${phase}] Pulling images required for setting up a Kubernetes cluster`,
    `[${phase}] This might take a minute or two, depending on the speed of your internet connection`,
    `[${phase}] You can also perform this action beforehand using 'kubeadm config images pull'`,
  ),
  ...Array.from({ length: IMAGE_COUNT }, (_, at) => pulling(at, versionOf)),
]
