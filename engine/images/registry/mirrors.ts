/** Public mirrors of registry.k8s.io, which installation guides pass to `kubeadm --image-repository`. */

const MIRROR =
  /^(?:registry(?:\.cn-[a-z]+)?\.aliyuncs\.com\/google_containers|k8s(?:-gcr)?\.m\.daocloud\.io|m\.daocloud\.io\/registry\.k8s\.io|k8s\.(?:mirror\.)?nju\.edu\.cn|swr\.cn-north-4\.myhuaweicloud\.com\/ddn-k8s\/registry\.k8s\.io)\/(.+)$/

/** The repository in registry.k8s.io that a mirror's repository copies. kubeadm expects CoreDNS at the top level. */
export function mirroredRepository(repository: string): string | undefined {
  const path = MIRROR.exec(repository)?.[1]
  return path && `registry.k8s.io/${path === 'coredns' ? 'coredns/coredns' : path}`
}
