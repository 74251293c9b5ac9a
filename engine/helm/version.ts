/** The release of Helm that is modelled, and with which the outputs in the tests were recorded. */

export const HELM_VERSION = 'v4.2.0'

/**
 * The version of Kubernetes whose client library that release contains. Helm assumes it when it asks no cluster, as in `helm template`.
 * It changes with the release of Helm, and not with the simulated version.
 */
export const KUBE_CLIENT_VERSION = 'v1.36'
