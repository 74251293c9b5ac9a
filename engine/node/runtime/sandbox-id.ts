/** What the runtime calls a Pod's sandbox: in its lists, in its files, and in what it says when there is none. */
import type { Pod } from '../../api/types.generated.ts'
import { hexId } from '../../std/hex-id.ts'
import type { Turn } from '../turn.ts'

export const sandboxId = ({ at }: Turn, pod: Pod, attempt: number): string =>
  hexId(at.draw, 'sandbox', pod.metadata.uid, attempt)
