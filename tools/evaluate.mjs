// Runs a module of `src` during a build.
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
