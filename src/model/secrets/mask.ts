/**
 * Masks credentials on the screen, which may be on a projector, wherever a label quotes a request or an error. Exports
 * do not rely on this: they are made from the redacted run (`store/links/redactedSession.ts`).
 */

const MASKS: readonly (readonly [RegExp, string])[] = [
  // `user:password@` before the host of a URI or an image; `name:tag@sha256:…` is not a credential.
  [/(:\/\/)[^\s/]+@|(?<![^\s'"])[^\s'"/:@]+:(?!\/\/)[^\s'"]*?@(?!sha\d+:)/g, '$1…@'],
  [/(:\/\/[^\s?#'"]+[?#])[^\s'"]+/g, '$1…'],
  // A text that is a path or a request line.
  [/^((?:[A-Z]+ )?\/[^\s?#]*[?#])\S.*/s, '$1…'],
  // Marathon quotes the whole object in which a key is missing, and a value that should be an object.
  [/( is undefined on object: )\{.*\}/gs, '$1{…}'],
  [/(^|: )["[].*["\]](?= is not an object)/gs, '$1…'],
  [/'.*'(?= is an invalid resource limit)|(?<=positive integer instead of )[^;]+/gs, '…'],
  // BCS quotes a value that it refuses, and its process-daemon quotes the command.
  [/(, found )"(?:[^"\\]|\\.)*"/g, '$1"…"'],
  [/(fork\/exec \S+) .*(: no such file)/gs, '$1 …$2'],
]

export function maskCredentials(text: string): string {
  if (!/[@?#]| object|, found "|resource limit|integer instead|fork\/exec/.test(text)) return text
  return MASKS.reduce((masked, [pattern, mask]) => masked.replace(pattern, mask), text)
}
