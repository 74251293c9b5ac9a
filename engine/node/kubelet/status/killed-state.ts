/** The state of a container that the kubelet reports as killed without having seen it exit. */
import type { ContainerState } from '../../../api/types.generated.ts'

/** Go serializes unset times as null, which the generated types do not express. */
const UNSET_TIMES: object = { startedAt: null, finishedAt: null }

export const killedState = (cause: { readonly reason: string; readonly message: string }): ContainerState => ({
  terminated: { exitCode: 137, ...cause, ...UNSET_TIMES },
})
