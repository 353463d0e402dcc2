/** Tells the name of a variable, label or key, which is shared, from other text that has ended up in its place. */

/** `HAPROXY_0_VHOST`, `traefik.http.routers.web.rule`, `dvdi/driver`, `hosts[0]`, `--verbose` or the role `*`. */
const NAME = /^[\p{L}\p{M}\p{N}_./*[\]-]{0,200}$/u
const BASE64 = /^[A-Za-z\d+/]+$/
const MIN_RANDOM_LENGTH = 20

/** A generated token, or a line of a private key. The words of a name are shorter, or have no digits among them. */
function hasRandomPart(text: string): boolean {
  const parts = text.split(/[_.-]/).filter((part) => part.length >= MIN_RANDOM_LENGTH)
  return parts.some((part) => /\d[A-Za-z]/.test(part))
}

/** False for `DB_PASSWORD: x`, `TOKEN=x` and `-----BEGIN PRIVATE KEY-----`. */
export function canBeName(text: string): boolean {
  return NAME.test(text) && !hasRandomPart(text)
}

/**
 * Whether a key without a value could be a line of base64. A text of several lines that was read as `NAME=value` pairs
 * leaves such keys, and its last line can be as short as a name.
 */
export function isBase64Line(key: string, value: unknown): boolean {
  return BASE64.test(key) && (value === null || value === '' || value === '=')
}
