/**
 * What a Dockerfile in the repository states about the program in an image. For example, with `FROM debian` and
 * `CMD ./migrate && ./server`, the shell stays PID 1, and the server never gets SIGTERM.
 */

/** A Dockerfile that a Compose file or the pipeline builds under a name. */
export interface ImageBuild {
  /** Without its tag. A `*` stands for a variable whose value is not known. */
  readonly image: string
  readonly file: string
  /** The stage that is built. By default, the last one. */
  readonly target?: string | undefined
}

export interface BuiltProgram {
  /** As written in the container, without its tag or digest: `registry.example/shop/web`. */
  readonly image: string
  /** The Dockerfile that builds the image. */
  readonly file: string
  /** Set only if it is certain that the program goes on until SIGKILL, in every container that runs the image. */
  readonly onSigterm?: 'ignore'
}
