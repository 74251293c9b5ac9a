/** Why a line that was typed in a terminal failed. */

export type DockerMisuse =
  | 'docker-subcommand'
  | 'docker-no-context'
  | 'docker-no-dockerfile'
  | 'docker-instruction'
  | 'docker-no-from'
  | 'docker-copy-source'
  | 'docker-run-step'
  | 'docker-reference'
  | 'docker-image-not-local'
  | 'docker-image-not-in-registry'
  | 'docker-push-denied'
  | 'docker-push-registry'
  | 'docker-program'

export type ToolMisuse =
  | 'sed-substitution'
  | 'jq-input'
  | 'jq-structure'
  | 'base64-input'
  | 'certificate-subject'
  | 'certificate-and-key-swapped'
  | 'certificate-of-other-key'
  | 'certificate-unreadable'
  | 'certificate-not-approved'
  | 'certificate-untrusted'
  | 'certificate-of-other-host'
  | 'unit-unknown'
  | 'container-id-required'
  | 'sql-no-database'
  | 'sql-unknown-table'
  | 'directory-operand'
  | 'etcd-certificates'
  | 'tool-subcommand'
  | 'tool-option'
  | 'empty-file'
  | 'variable-not-set'

/** Mistakes in the use of a tool. Each has at most one value, such as the word that is wrong. */
export type Misuse =
  | DockerMisuse
  | ToolMisuse
  | 'copied-prompt'
  | 'typographic-dash'
  | 'typographic-quote'
  | 'missing-space'
  | 'extra-space'
  | 'empty-variable'
  | 'jsonpath-empty'
  | 'placeholder'
  | 'shell-syntax'
  | 'not-executable'
  | 'kubectl-omitted'
  | 'verb-omitted'
  | 'single-dash'
  | 'flag-without-value'
  | 'flag-value'
  | 'flag-required'
  | 'type-required'
  | 'type-twice'
  | 'type-as-pod-name'
  | 'name-required'
  | 'too-many-names'
  | 'name-with-all-namespaces'
  | 'file-flag-required'
  | 'create-pod'
  | 'run-replicas'
  | 'rm-without-attach'
  | 'image-reference'
  | 'exec-without-dashes'
  | 'exec-without-command'
  | 'exec-quoted-command'
  | 'ports-required'
  | 'expose-without-port'
  | 'expose-without-selector'
  | 'not-scalable'
  | 'no-rollout'
  | 'no-earlier-revision'
  | 'no-such-revision'
  | 'rollout-paused'
  | 'set-image-pair'
  | 'label-exists'
  | 'pair-required'
  | 'label-value'
  | 'taint-format'
  | 'patch-required'
  | 'patch-syntax'
  | 'patch-is-list'
  | 'patch-not-applicable'
  | 'patch-value-type'
  | 'patch-needs-merge'
  | 'edit-not-saved'
  | 'not-modelled'
  | 'subcommand-required'
  | 'label-selector'
  | 'field-selector'
  | 'custom-columns'
  | 'sort-path'
  | 'flag-rule'
  | 'taint-absent'
  | 'job-source'
  | 'jsonpath-syntax'
  | 'explain-field'
  | 'wait-condition'
  | 'service-port-required'
  | 'not-exposable'
  | 'negative-replicas'
  | 'role-incomplete'
  | 'service-account-format'
  | 'ingress-rule'
  | 'protected-namespace'
  | 'file-not-in-container'
  | 'run-image-not-pulled'
  | 'namespace-mismatch'
  | 'manifest-without-name'
  | 'no-objects-in-file'
  | 'no-manifests-in-folder'
  | 'no-kustomization'
  | 'kustomization-as-manifest'
  | 'kustomize-patch-target'
  | 'kustomize-duplicate'
  | 'kustomize-field'
  | 'file-on-node'
  | 'program-on-node'
  | 'type-not-expected'
  | 'helm-chart-not-listed'
  | 'not-a-manifest'
  | 'no-credentials'
  | 'header-unquoted'
  | 'kustomize-file-argument'
  | 'helm-extra-argument'
  | 'helm-value-unread'
  | 'helm-arguments'
  | 'helm-repository'
  | 'helm-not-a-chart'
  | 'helm-name-in-use'
  | 'helm-not-installed'
  | 'helm-foreign-object'
  | 'helm-nil-value'
  | 'helm-template'
  | 'helm-invalid-yaml'
  | 'helm-dependencies'
  | 'claim-not-expandable'
  | 'claim-not-shrinkable'
  | 'several-budgets'
  | 'annotations-too-long'
  | 'apply-generate-name'
  | 'rollout-on-delete'
  | 'helm-hook-order'
  | 'helm-scope'
  | 'helm-named-template'
  | 'helm-dash-in-key'
  | 'helm-argument-type'
  | 'unquoted-string'
  | 'undeclared-field'
  | 'helm-release-name'
  | 'helm-set-syntax'
  | 'kustomize-outside-root'
  | 'kustomize-merge-target'
  | 'kustomize-generator-exists'
  | 'kustomize-patch-path'
  | 'kustomize-patch-entry'
  | 'cp-without-tar'
  | 'job-generated-selector'
  | 'helm-other-release'
  | 'helm-kube-version'
  | 'helm-reused-values'
  | 'helm-rolled-back'
  | 'progress-deadline'
  | 'min-ready-seconds'
  | 'patch-merge-key'
  | 'duplicate-entries'
  | 'lookup-search-domains'
  | 'lookup-partial-name'
  | 'ping-service'
  | 'login-refused'

export type ChoiceKind =
  | 'program'
  | 'subcommand'
  | 'flag'
  | 'resource-type'
  | 'output-format'
  | 'container'
  | 'context'
  | 'service-port'
  | 'condition'
  | 'release'

/** What stands in the place of an object that was not found. */
export type NearObject =
  | { readonly type: 'other-namespace'; readonly namespace: string }
  | { readonly type: 'other-kind'; readonly kind: string; readonly pod?: string }
  | { readonly type: 'in-file'; readonly path: string }
  | { readonly type: 'deleted' }
  | { readonly type: 'similar-name'; readonly name: string }
  /** The name was copied from a drawing, which shortens it to `web…55dzf`. */
  | { readonly type: 'shortened-name'; readonly pod: string }
  | { readonly type: 'replaced'; readonly kind: string; readonly owner: string; readonly pod: string }

export type DrainObstacle = 'daemon-set' | 'local-storage' | 'no-controller'

export interface DelayedHooks {
  /** `post-install` */
  readonly event: string
  /** `Job/db-init` */
  readonly hooks: readonly string[]
}

export type CommandCause =
  | (DelayedHooks & { readonly type: 'helm-hooks-delayed' })
  | { readonly type: 'command-failed-in-faulty-pod'; readonly pod: string }
  | { readonly type: 'command-misuse'; readonly misuse: Misuse; readonly command: string; readonly value: string }
  | {
      readonly type: 'command-unknown-choice'
      readonly what: ChoiceKind
      readonly typed: string
      /** The command or the object that offers the choices. */
      readonly owner: string
      readonly similar?: string
      readonly choices?: readonly string[]
    }
  | { readonly type: 'command-type-omitted'; readonly name: string; readonly kind: string }
  | {
      readonly type: 'command-file-missing'
      readonly path: string
      readonly similar?: string
      readonly isInKustomization?: true
    }
  | {
      readonly type: 'command-object-missing'
      readonly kind: string
      readonly name: string
      readonly namespace?: string
      readonly near?: NearObject
      /** The names of the others of its kind, if there are only a few. */
      readonly existing?: readonly string[]
    }
  | {
      readonly type: 'command-list-elsewhere'
      readonly kind: string
      readonly namespace: string
      readonly others: readonly string[]
    }
  | {
      readonly type: 'command-selector-matches-nothing'
      readonly kind: string
      readonly selector: string
      readonly labels: readonly string[]
      /** An object has a label whose value is, or resembles, one in the selector. */
      readonly isNearMiss: boolean
    }
  | { readonly type: 'command-needs-running-pod'; readonly command: string; readonly pod: string }
  | { readonly type: 'command-pod-finished'; readonly command: string; readonly pod: string }
  | { readonly type: 'command-no-previous-container'; readonly pod: string; readonly container: string }
  | {
      readonly type: 'command-program-not-in-image'
      readonly program: string
      readonly image?: string
      readonly pod?: string
      readonly substitute?: string
    }
  | { readonly type: 'command-not-a-resource'; readonly typed: string; readonly instead: string }
  | {
      readonly type: 'command-wait-failed'
      readonly command: string
      readonly kind: string
      readonly name: string
      readonly delayed?: DelayedHooks
    }
  | {
      readonly type: 'command-drain-refused'
      readonly node: string
      readonly obstacles: readonly DrainObstacle[]
      readonly pods: readonly string[]
    }
  | { readonly type: 'command-eviction-refused'; readonly pod: string; readonly budget: string }
  | { readonly type: 'command-no-metrics'; readonly state: 'not-installed' | 'unavailable' | 'no-sample' }
  | {
      readonly type: 'helm-release-pending'
      readonly release: string
      readonly namespace: string
      readonly revision: number
      /** `pending-upgrade` */
      readonly status: string
      /** The revision that was deployed before it. */
      readonly deployed?: number
    }
  | { readonly type: 'helm-release-uninstalled'; readonly release: string; readonly namespace: string }
  /** `plain` is empty for a character that has no width. */
  | { readonly type: 'command-look-alike'; readonly word: string; readonly character: string; readonly plain: string }
  | { readonly type: 'command-etcd-error'; readonly error: string }
  | { readonly type: 'command-no-kubeconfig' }
  | { readonly type: 'command-server-unreachable'; readonly server: string }
  /** The obstacle that the output names is no longer there. */
  | { readonly type: 'command-obstacle-gone' }
