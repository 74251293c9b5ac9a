/** The public types of `why`. */

/** The options of `why`. */
export interface WhyOptions {
  /**
   * The namespace of the object that you ask about. For a question about a URL, it is the namespace of the Pod in `from`. It is `default`
   * unless you set it. Without a question, this option limits the search to one namespace.
   * @example namespace: 'shop'
   */
  readonly namespace?: string | undefined
  /**
   * For a question about a URL, the sender of the request: `POD`, `NAMESPACE/POD` or `node/NODE`. By default, it is a workstation
   * outside the cluster.
   * @example from: 'shop/client'
   */
  readonly from?: string | undefined
  /**
   * The language of the explanations.
   * @defaultValue 'en'
   * @example language: 'zh-cn'
   */
  readonly language?: 'en' | 'zh-cn' | undefined
  /**
   * Tries fixes for the first three problems in a copy of the cluster, where your controllers and images run too. If a fix works, the
   * explanation gets the field `commands`. If the fix fails, the explanation has no field `fix`.
   * @defaultValue false
   * @example tryFixes: true
   */
  readonly tryFixes?: boolean | undefined
}

/**
 * One result of `why`: a problem, or an event in the history of a Pod. Its sentences are for people, and may change in any
 * release.
 */
export interface Explanation {
  /** The root cause, in one sentence. */
  readonly cause: string
  /** False if something is wrong and kubefold cannot tell why. */
  readonly isKnown: boolean
  /** True if the state will pass by itself, because something is only starting or ending. */
  readonly isTransient: boolean
  /** The object in which the cause lies. For a wrong image, this is the Deployment, and not its Pod. */
  readonly object?: { readonly kind: string; readonly name: string; readonly namespace?: string }
  /** The path of the field in `object` that is the cause, such as `['spec', 'template', 'spec', 'containers', 0, 'image']`. */
  readonly field?: readonly (string | number)[]
  /** The reasoning, from the symptom to the root cause, which is the last step. Each step has a `statement` and its `evidence`. */
  readonly steps: readonly {
    readonly statement: string
    /** Read-only commands that work on a real cluster too, each with a part of its output. */
    readonly evidence: readonly { readonly command: string; readonly shows: string }[]
  }[]
  /** What to change. It is an untested suggestion, unless there are `commands`. */
  readonly fix?: string
  /** With `tryFixes`, these are the command lines that removed the cause in a copy of the cluster, in order. */
  readonly commands?: readonly string[]
}
