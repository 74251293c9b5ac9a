/**
 * The nftables table of the NetworkPolicy agent. It queues the first packet of each connection of a selected Pod to
 * user space, where the policies are evaluated.
 *
 * Upstream: sigs.k8s.io/kube-network-policies (pkg/dataplane), nft 1.1
 */

const RULES = `	chain postrouting {
		type filter hook postrouting priority srcnat - 5; policy accept;
		udp dport 53 accept
		icmpv6 type nd-router-solicit accept
		icmpv6 type nd-router-advert accept
		icmpv6 type nd-neighbor-solicit accept
		icmpv6 type nd-neighbor-advert accept
		icmpv6 type nd-redirect accept
		meta skuid 0 counter packets 0 bytes 0 accept
		ct label 100 ct state established,related counter packets 0 bytes 0 accept
		ip saddr @podips-v4 queue flags bypass to 100
		ip daddr @podips-v4 queue flags bypass to 100
		ip6 saddr @podips-v6 queue flags bypass to 100
		ip6 daddr @podips-v6 queue flags bypass to 100
		ct label set 100
	}

	chain input {
		type filter hook input priority srcnat + 1; policy accept;
		iifname "lo" accept
		ip saddr @podips-v4 ct state new queue flags bypass to 100
		ip6 saddr @podips-v6 ct state new queue flags bypass to 100
	}

	chain prerouting {
		type filter hook prerouting priority dstnat + 5; policy accept;
		meta l4proto != udp accept
		udp dport != 53 accept
		ip saddr @podips-v4 queue flags bypass to 100
		ip daddr @podips-v4 queue flags bypass to 100
		ip6 saddr @podips-v6 queue flags bypass to 100
		ip6 daddr @podips-v6 queue flags bypass to 100
	}
}
`

export const POLICY_TABLE = 'kube-network-policies'

/** As `nft list table inet kube-network-policies` prints it. `addresses` are those of the Pods that a policy selects. */
export function policyTable(addresses: readonly string[]): string {
  const elements = addresses.length > 0 ? `\t\telements = { ${addresses.join(', ')} }\n` : ''
  const sets = `\tset podips-v4 {\n\t\ttype ipv4_addr\n${elements}\t}\n\n\tset podips-v6 {\n\t\ttype ipv6_addr\n\t}\n`
  return `table inet ${POLICY_TABLE} {\n${sets}\n${RULES}`
}
