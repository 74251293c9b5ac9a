/** The rule `dockerfile-mismatch`. */
import { unseen } from '../doubts.ts'
import type { FindingText, Rule } from '../rule.ts'

export type DockerfileMismatchCause = { readonly container: string; readonly dockerfile: string } & (
  | { readonly type: 'named-user'; readonly user: string }
  | { readonly type: 'root-user' }
  | {
      readonly type: 'port'
      readonly declared: readonly number[]
      readonly exposed: readonly number[]
      /** The variable that sets the ports. Without one, they are those of EXPOSE. */
      readonly variable?: string
    }
)

function describeDockerfileMismatch(cause: DockerfileMismatchCause): FindingText {
  const { container, dockerfile } = cause
  if (cause.type === 'port' && cause.variable)
    return {
      message: `container "${container}" declares port ${cause.declared.join(', ')}, but ${dockerfile} sets ${cause.variable} to port ${cause.exposed.join(', ')}`,
      because: ['If the program listens on that port, probes fail and connections to the Service are refused.'],
      fix: `Use that port in containerPort, in the probes and in targetPort, or set ${cause.variable} in the container.`,
      doubt: unseen("the program's own settings can override the variable"),
    }
  if (cause.type === 'port')
    return {
      message: `container "${container}" declares port ${cause.declared.join(', ')}, but ${dockerfile} exposes only ${cause.exposed.join(', ')}`,
      because: ['If the program listens on the exposed port, probes fail and connections to the Service are refused.'],
      fix: 'Use the port on which the program listens in containerPort, in targetPort and in EXPOSE.',
      doubt: unseen('neither EXPOSE nor containerPort opens a port, so either may only be out of date'),
    }
  const user = cause.type === 'named-user' ? `sets the user by its name "${cause.user}"` : 'runs it as root'
  return {
    message: `container "${container}" has runAsNonRoot without runAsUser, but ${dockerfile} ${user}`,
    because: ['The kubelet starts it only with a numeric user other than 0, and reports CreateContainerConfigError.'],
    fix: 'Set securityContext.runAsUser, or give USER a number in the Dockerfile.',
  }
}

export const dockerfileMismatchRule: Rule<DockerfileMismatchCause> = {
  name: 'dockerfile-mismatch',
  severity: 'warning',
  description:
    'A container contradicts the Dockerfile in your repository that builds its image. Either its ports differ from those in EXPOSE, or it sets runAsNonRoot although the Dockerfile runs as root or gives USER as a name.',
  why: "The container does not start, or gets no traffic. kubefold assumes that a Dockerfile builds an image if a Compose file or the pipeline builds it under that name. Otherwise the image must have the name of the Dockerfile's folder, of the repository, or NAME in Dockerfile.NAME or NAME.Dockerfile. If several Dockerfiles fit, none is used.",
  fix: "Use the port of the Dockerfile's EXPOSE in the manifest. With runAsNonRoot, set runAsUser, or give USER a number other than 0.",
  describe: describeDockerfileMismatch,
}
