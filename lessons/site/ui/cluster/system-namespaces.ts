/** Whether a namespace belongs to the cluster or to one of its add-ons. Views hide its objects until the reader asks for them. */
export const isSystemNamespace = (name: string | undefined): boolean =>
  /^(?:kube-|(?:local-path-storage|ingress-nginx)$)/.test(name ?? '')

export const isSystem = ({ key }: { readonly key: string }): boolean => isSystemNamespace(key.split('/')[0])
