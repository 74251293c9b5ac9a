/**
 * Why `docker` or `podman` failed.
 *
 * Parses text from: podman and Buildah, which also answer to `docker`.
 */

import type { Notice } from '../../std/notice.ts'
import type { DockerMisuse } from '../causes/commands/docker-texts.ts'
import type { Chain } from '../model/chain.ts'
import { type Attempt, misuseChain } from './attempt.ts'

/** The first group is the value. */
const ERRORS: readonly (readonly [DockerMisuse, RegExp])[] = [
  ['docker-subcommand', /unrecognized command `(?:podman|docker) ([^`]+)`/],
  ['docker-no-context', /no context directory and no Containerfile specified/],
  ['docker-no-dockerfile', /Dockerfile (?:specified or found in context directory|does not exist), ([^\s:]+)/],
  ['docker-instruction', /Unknown instruction: "([^"]+)"/],
  ['docker-no-from', /requires a FROM instruction|no FROM statement found/],
  ['docker-copy-source', /checking on sources under "[^"]*": copier: stat: "\/([^"]*)"/],
  ['docker-run-step', /building at STEP "(RUN .*)": /],
  ['docker-reference', /invalid reference format|repository name must be lowercase/],
  ['docker-image-not-local', /Error: (\S+): image not known/],
  ['docker-image-not-in-registry', /unable to copy from source docker:\/\/(\S+): .*manifest unknown/],
  ['docker-push-denied', /requested access to the resource is denied \(you are logged in as ([\w-]+)/],
  ['docker-program', /unable to start container process: exec: "([^"]+)"/],
]

export function dockerChain({ name, subject }: Attempt): Chain | undefined {
  if (name !== 'docker' && name !== 'podman') return undefined
  for (const [misuse, pattern] of ERRORS) {
    const match = pattern.exec(subject.output)
    if (match) return misuseChain(name, misuse, match[1])
  }
  return undefined
}

/** A refused push has advice of its own, because the user can choose another registry. */
export const missingRegistryChain = ({ name }: Attempt, { missingRegistry }: Notice): Chain | undefined =>
  missingRegistry === undefined ? undefined : misuseChain(name, 'docker-push-registry', missingRegistry)
