/**
 * Guesses whether a value is a secret, for the warning of `import` and for the kinds in the report of replaced values.
 * Redaction does not use the guess: in scenarios and lessons, it keeps only values that are known to be harmless.
 */

const SECRET_NAME_PATTERNS = [
  /secret|token|credential|creds|pwd|signature|cookie|salt|dsn|webhook|bearer|jwt|connection.?string/i,
  /pass(?!ive|thr)/i, // "password", but not "passive" or "passthrough".
  /auth(?!or\b)/i, // "authorization", but not "author".
  /(?<![a-z])(?:pw|keys?)(?![a-z])/i, // Only as whole words: "DB_PW" and "API_KEY", but not "upward" or "keyboard".
  /(?:api|access|private|license|ssh|signing)key/i,
]

/** Whether the name of a variable, label or key announces a secret, such as `DB_PASSWORD` or `apiKey`. */
export function isSecretName(name: string): boolean {
  const snakeCase = name.replace(/([a-z])([A-Z])/g, '$1_$2')
  return SECRET_NAME_PATTERNS.some((pattern) => pattern.test(snakeCase))
}

const SECRET_VALUE_PATTERNS = [
  // `https://user@host`, but not `https://host/@user`.
  /:\/\/[^\s/@]{1,200}@/,
  // `user:password@host`, but not an image with a digest, `nginx:1.25@sha256:…`.
  /[^\s:/@]:[^\s:@]{1,200}@(?!sha\d+:)/,
  // `curl -u user:password`, but not `sudo -u user`.
  /(?:^|\s)(?:-u|--user)[ =]?['"]?[^\s:]{1,100}:\S/,
  // `mysql -phunter2`, but not a port (`-p 8080:80`), a variable (`-p $PORT`) or a path (`mkdir -p /data`).
  /(?:^|\s)-p ?['"]?(?![\d$:'"/ ])\S{4}/,
  // Prefixes of AWS, GitHub, GitLab, Slack and `sk-` API keys and of JWTs; a PEM block; a signed URL.
  /\b(?:AKIA|ASIA)[A-Z\d]{12}|\b(?:gh[pousr]_|glpat-|xox[a-z]-|sk[-_]|eyJ)[\w-]{8}|-----BEGIN |[?&]sig=/,
]

/** A long run of letters and digits, as generated keys have. */
function hasRandomWord(text: string): boolean {
  // The quantifier `{20,}` would overflow the stack on a word of many megabytes.
  return (text.match(/[A-Za-z\d+]{20}[A-Za-z\d+]*/g) ?? []).some((word) => /\d/.test(word) && /[A-Za-z]/.test(word))
}

/** `name`: of the variable, label or parameter; empty if the value has none. */
export function isLikelySecret(name: string, value: string): boolean {
  // The value is searched for names too, as in `--password=x`.
  if (isSecretName(`${name} ${value}`)) return true
  return SECRET_VALUE_PATTERNS.some((pattern) => pattern.test(value)) || hasRandomWord(value)
}

/** Whether a name is followed by a secret value, as in the key `DB_PASSWORD=x`. */
export const hasLikelySecret = (name: string): boolean => /[\s=:]/.test(name) && isLikelySecret('', name)
