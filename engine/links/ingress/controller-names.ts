/**
 * Tells whether the name of a namespace or the value of a label is one that an Ingress or Gateway controller usually has. For the class `nginx`,
 * `ingress-nginx` and `edge` are, and `traefik`, `monitoring` and `ingress-ngnix` are not. These are naming habits, so a name counts only if all
 * of its words are known.
 */

export interface ControllerProduct {
  /** A class with one of these words belongs to the product. Its namespaces and labels have them too. */
  readonly words: readonly string[]
  /** A distribution of Kubernetes installs it in `kube-system`. */
  readonly isInKubeSystem?: true
  /** It runs the proxy of a Gateway in the namespace of that Gateway. */
  readonly runsBesideGateway?: true
  /** Its requests do not come from a Pod, so no selector admits them. */
  readonly isOutsidePods?: true
}

const PRODUCTS: readonly ControllerProduct[] = [
  { words: ['nginx', 'webapprouting'], runsBesideGateway: true },
  { words: ['traefik'], isInKubeSystem: true },
  { words: ['haproxy'] },
  { words: ['kong'] },
  { words: ['apisix'] },
  { words: ['envoy', 'envoyproxy', 'eg', 'contour', 'projectcontour'] },
  { words: ['istio'], runsBesideGateway: true },
  { words: ['kgateway', 'gloo'], runsBesideGateway: true },
  { words: ['emissary', 'ambassador'] },
  { words: ['openshift'] },
  { words: ['tailscale'] },
  { words: ['cloudflare', 'cloudflared', 'tunnel'] },
  { words: ['alb', 'gce', 'gke', 'azure', 'cilium'], isOutsidePods: true },
]

const GENERIC_WORDS =
  'ingress ingressgateway gateway gateways edge proxy router routing network networking lb loadbalancer'.split(' ')

/** These say nothing by themselves, but may stand beside a word that does. */
const NEUTRAL_WORDS =
  'system controller controllers internal external public private default shared main api app kubernetes k8s rke2 microk8s helm true'.split(
    ' ',
  )

export const wordsOfName = (name: string): readonly string[] =>
  name
    .toLowerCase()
    .split(/[^a-z\d]+/)
    .filter(Boolean)

/** The products that a class may belong to. All of them, if its name does not tell. */
export function productsOfClass(className: string): readonly ControllerProduct[] {
  const words = wordsOfName(className)
  const found = PRODUCTS.filter((product) => product.words.some((word) => words.includes(word)))
  return found.length > 0 ? found : PRODUCTS
}

/** @param ownWords Those of the class. */
export function isControllerName(
  name: string,
  products: readonly ControllerProduct[],
  ownWords: readonly string[],
): boolean {
  const words = wordsOfName(name).filter((word) => !NEUTRAL_WORDS.includes(word))
  const isKnown = (word: string): boolean =>
    GENERIC_WORDS.includes(word) || ownWords.includes(word) || products.some((product) => product.words.includes(word))
  return words.length > 0 && words.every(isKnown)
}

/** Such as `controller`, the value of a label that many programs have. */
export const isNeutralName = (name: string): boolean => wordsOfName(name).every((word) => NEUTRAL_WORDS.includes(word))
