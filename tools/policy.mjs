// The page's content security policy: only scripts of the build run, and no data is loaded from or sent to other
// servers. Style elements are allowed, as the code editor and the first picture need them. Only used in the build,
// because the development server adds its own scripts to the page.

import { createHash } from 'node:crypto'

const POLICY = {
  'default-src': "'none'",
  'script-src': "'self'",
  'worker-src': "'self'",
  'style-src': "'self' 'unsafe-inline'",
  'img-src': "'self' data: blob:",
  'font-src': "'self' data:",
  'connect-src': "'self'",
  'manifest-src': "'self'",
  'base-uri': "'none'",
  'form-action': "'none'",
}

/** The standalone page makes no request. Its workers start from a blob of its own script. */
export const STANDALONE_POLICY = {
  'default-src': "'none'",
  'script-src': '',
  'worker-src': 'blob:',
  'style-src': "'unsafe-inline'",
  'img-src': 'data: blob:',
  'font-src': 'data:',
  'base-uri': "'none'",
  'form-action': "'none'",
}

const hashOf = (script) => ` 'sha256-${createHash('sha256').update(script).digest('base64')}'`

/** Adds a policy to a page. Of inline scripts, it allows those in the page, and `laterScripts`, which they insert. */
export function withPolicy(html, policy, laterScripts = []) {
  const scripts = [...html.matchAll(/<script>([\s\S]*?)<\/script>/g)].map(([, text]) => text)
  const hashes = [...scripts, ...laterScripts].map(hashOf).join('')
  const content = Object.entries(policy)
    .map(([name, value]) => `${name} ${value}${name === 'script-src' ? hashes : ''}`)
    .join('; ')
  return html.replace(
    /<meta charset="utf-8"\s*\/?>/,
    (charset) => `${charset}\n    <meta http-equiv="Content-Security-Policy" content="${content}" />`,
  )
}

export function contentPolicy() {
  return {
    name: 'content-policy',
    apply: 'build',
    transformIndexHtml: { order: 'post', handler: (html) => withPolicy(html, POLICY) },
  }
}
