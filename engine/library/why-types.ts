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
   * Tests the suggested fixes for the first three problems, by applying them in a copy of the cluster. Your own controllers and image
   * models run in that copy too. If a fix works, the explanation lists its command lines in the field `commands`. If the fix fails, the
   * explanation has no field `fix`.
   * @defaultValue false
   * @example tryFixes: true
   */
  readonly tryFixes?: boolean | undefined
}

/**
 * One result of `why`: a problem, or an event in the history of a Pod. The wording of its texts may change in any release, so do not parse
 * them or assert on them.
 */
export interface Explanation {
  /** The root cause, in one sentence. */
  readonly cause: string
  /** The type of the root cause, such as `image-not-found`. A later release may give a more specific one. */
  readonly type: string
  /** False if something is wrong and kubefold cannot tell why. */
  readonly isKnown: boolean
  /** True if the problem will go away by itself, because something is only starting or stopping. */
  readonly isTransient: boolean
  /** The object in which the cause lies. For a wrong image, this is the Deployment, and not its Pod. */
  readonly object?: { readonly kind: string; readonly name: string; readonly namespace?: string }
  /** The path of the field in `object` that is the cause, such as `['spec', 'template', 'spec', 'containers', 0, 'image']`. */
  readonly field?: readonly (string | number)[]
  /**
   * The reasoning, from the symptom to the root cause, which is the last step. In each step, `statement` says what was found, and
   * `evidence` says how you can confirm it.
   */
  readonly steps: readonly {
    readonly statement: string
    /** Read-only commands that work on a real cluster too, each with a part of its output. */
    readonly evidence: readonly { readonly command: string; readonly shows: string }[]
  }[]
  /** What to change. If the explanation also has `commands`, kubefold has tested this fix. Otherwise, it is only a suggestion. */
  readonly fix?: string
  /** With `tryFixes`, these are the command lines that removed the cause in a copy of the cluster, in order. */
  readonly commands?: readonly string[]
}
