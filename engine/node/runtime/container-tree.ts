/**
 * The filesystem of a container while one of its processes runs. A `FileTree` combines the container's mounts. After
 * the process has run, mounts that differ from `before` are saved.
 */
import type { Files, FileTree } from '../../images/file-tree.ts'

export interface ContainerTree {
  readonly tree: FileTree
  /** The stored files of each mount, for detecting changes. A newly created subPath counts as a change. Undefined if read-only. */
  readonly before: readonly (Files | undefined)[]
}
