/** Masks credentials in Mesos, Marathon and BCS messages that quote an app, for views exported as images. */

const MASKS: readonly (readonly [RegExp, string])[] = [
  // `user:password@` before the host of a URI or an image; `name:tag@sha256:…` is not a credential.
  [/(:\/\/)[^\s/]+@|(?<![^\s'"])[^\s'"/:@]+:(?!\/\/)[^\s'"]*?@(?!sha\d+:)/g, '$1…@'],
  [/(:\/\/[^\s?'"]+\?)[^\s'"]+/g, '$1…'],
  // Marathon quotes the whole object in which a key is missing.
  [/( is undefined on object: )\{.*\}/gs, '$1{…}'],
  // The process-daemon of BCS quotes the command.
  [/(fork\/exec \S+) .*(: no such file)/gs, '$1 …$2'],
]

export function maskCredentials(text: string): string {
  if (!/@|\?| on object: |fork\/exec/.test(text)) return text
  return MASKS.reduce((masked, [pattern, mask]) => masked.replace(pattern, mask), text)
}
