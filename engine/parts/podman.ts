/** podman, with which images are made. Needed when somebody makes one. */
import * as podman from '../node/podman/podman.ts'
import { bringPart } from '../std/part.ts'

bringPart('podman', podman)
