// Runs a module of `src` during a build.
import path from 'node:path'
import { build } from 'vite'
import { root } from './ensure.mjs'

/**
 * Returns the module's exports. It is bundled first, because Vite's `runnerImport` gives up on a file after 60 s, which
 * a busy machine can exceed.
 */
export async function evaluate(file) {
  const { output } = await build({
    configFile: false,
    root,
    logLevel: 'error',
    publicDir: false,
    ssr: { noExternal: true },
    build: { ssr: path.resolve(root, file), write: false, rollupOptions: { output: { codeSplitting: false } } },
  })
  return import(`data:text/javascript;base64,${Buffer.from(output[0].code).toString('base64')}`)
}
