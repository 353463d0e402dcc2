// Runs a module of `src` during a build, or bundles it for an inline script.
import path from 'node:path'
import { build } from 'vite'
import { root } from './ensure.mjs'

/**
 * Returns the module's exports. It is bundled first, because Vite's `runnerImport` gives up on a file after 60 s, which
 * a busy machine can exceed. `onSource` is called with each file of `src` that the exports depend on.
 */
export async function evaluate(file, onSource) {
  const { output } = await build({
    configFile: false,
    root,
    logLevel: 'error',
    publicDir: false,
    ssr: { noExternal: true },
    build: { ssr: path.resolve(root, file), write: false, rollupOptions: { output: { codeSplitting: false } } },
  })
  for (const id of output[0].moduleIds) if (path.relative(root, id).startsWith('src')) onSource?.(id)
  return import(`data:text/javascript;base64,${Buffer.from(output[0].code).toString('base64')}`)
}

/** The module and its imports as one minified classic script. */
export async function bundledScript(file) {
  const lib = { entry: path.resolve(root, file), formats: ['iife'], name: 'inline' }
  const options = { configFile: false, root, logLevel: 'error', publicDir: false }
  const [{ output }] = await build({ ...options, build: { lib, target: 'es2023', write: false } })
  return output[0].code.trim()
}
