/** The rule `image-port`: nothing suggests that a Pod listens on the port of a probe or a Service. */
import { unseen } from '../doubts.ts'
import type { FindingText, Rule } from '../rule.ts'

export type ImagePortCause = { readonly port: number; readonly exposed: readonly number[] } & (
  | { readonly type: 'probe'; readonly container: string; readonly probe: string }
  /** `workload` is a title. */
  | { readonly type: 'service'; readonly workload: string }
)

function describeImagePort(cause: ImagePortCause): FindingText {
  const { port } = cause
  const exposed = cause.exposed.join(', ')
  const use =
    cause.type === 'probe'
      ? `the ${cause.probe} of container "${cause.container}" uses port ${port}`
      : `it targets port ${port} of ${cause.workload}`
  return {
    message: `${use}, but the image exposes only ${exposed}, and the Pod's configuration does not mention ${port}`,
    fix: `Use a port that the image exposes, or configure the program to listen on ${port}. If it does already, list its ports in images[].listens in kubefold.yaml.`,
    doubt: unseen('a program may listen on a port that its image does not expose', {
      text: 'Which ports do your images listen on?',
      config: 'images: [{match: IMAGE, listens: [PORT]}]',
    }),
  }
}

export const imagePortRule: Rule<ImagePortCause> = {
  name: 'image-port',
  severity: 'warning',
  description: "A probe or a Service uses a port that neither the image exposes nor the Pod's configuration mentions.",
  why: 'If nothing listens there, the probe fails or connections to the Service are refused.',
  fix: 'Use a port that the image exposes, or configure the program to listen on the port that the probe or Service uses.',
  requires: ['fetch-images'],
  describe: describeImagePort,
}
