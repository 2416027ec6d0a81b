// Tells the clients of the rate limit apart, as internal/publish/server/proxy.go does.

/**
 * Returns an IPv4 address as it is, and the /64 of an IPv6 address, because one client can use any address in that.
 * @param {string} address
 */
export function clientOf(address) {
  if (!address.includes(':') || address.includes('.')) return address;
  const [before, after = []] = address.split('::').map(half => half.split(':').filter(Boolean));
  const zeros = Array.from({ length: 8 - before.length - after.length }, () => '0');
  const groups = [...before, ...zeros, ...after];
  return groups.slice(0, 4).map(group => parseInt(group, 16).toString(16)).join(':') + '::/64';
}
