/** The rule `image-platform`: an image may not suit the node that its Pod gets. A certain failure is `not-ready`. */
import { unseen } from '../doubts.ts'
import type { FindingText, Rule } from '../rule.ts'
import { PLATFORM_FIX } from './unusable-image.ts'

export interface ImagePlatformCause {
  /** Whether the platform that the image lacks is that of some described nodes, or a guess. */
  readonly type: 'some-nodes' | 'assumed-platform'
  readonly container: string
  readonly image: string | undefined
  readonly platforms: readonly string[]
  readonly nodePlatforms: readonly string[]
}

function describeImagePlatform({ type, container, image, platforms, nodePlatforms }: ImagePlatformCause): FindingText {
  const subject = `container "${container}" uses "${image}", which is built only for ${platforms.join(', ')}`
  const nodes = nodePlatforms.join(', ')
  if (type === 'some-nodes')
    return { message: `${subject}, and its Pods can be scheduled on ${nodes} nodes`, fix: PLATFORM_FIX }
  return {
    message: `${subject}, and its nodes are assumed to be ${nodes}`,
    fix: `${PLATFORM_FIX} If the assumption is wrong, set these labels under cluster.nodes in kubefold.yaml.`,
    doubt: unseen('the platform of the nodes is assumed', {
      text: 'Which platform do your nodes have?',
      config: 'cluster: {nodes: [{count: COUNT, labels: {kubernetes.io/arch: ARCH}}]}',
    }),
  }
}

export const imagePlatformRule: Rule<ImagePlatformCause> = {
  name: 'image-platform',
  severity: 'warning',
  description:
    'An image is not built for the CPU architecture or the operating system of some nodes that its Pods can run on.',
  why: 'The scheduler does not consider the platforms of an image. On such a node the pull fails, or the container exits with "exec format error". If kubefold does not know the platform of your nodes, it assumes one.',
  fix: PLATFORM_FIX,
  requires: ['fetch-images'],
  describe: describeImagePlatform,
}
