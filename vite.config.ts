import { readFileSync } from 'node:fs'
import react from '@vitejs/plugin-react'
import { defineConfig } from 'vite'
import { browserDotenv } from './tools/browserDotenv.mjs'
import { licenses } from './tools/licenses.mjs'
import { manual } from './tools/manual/plugin.mjs'
import { offline } from './tools/offline.mjs'
import { contentPolicy } from './tools/policy.mjs'
import { chunkName, CHUNKS, compileHints, preloadsOf, sharedWorker } from './tools/chunks.mjs'
import { firstPaint } from './tools/firstPaint.mjs'
import { font } from './tools/font.mjs'
import { EXAMPLE_CARDS, precompute, STATE_CHARTS } from './tools/precompute.mjs'
import { previewPicture } from './tools/previewPicture.mjs'
import { standaloneOnDemand } from './tools/standalone/build.mjs'

const { version } = JSON.parse(readFileSync(new URL('package.json', import.meta.url), 'utf8')) as { version: string }
const bundled = licenses({ serviceWorker: true })

/** Configuration of the page: build, development server and preview. */
export default defineConfig({
  base: './',
  define: { 'import.meta.env.VERSION': JSON.stringify(version) },
  plugins: [
    react(),
    browserDotenv(),
    sharedWorker(),
    compileHints(),
    precompute(EXAMPLE_CARDS, STATE_CHARTS),
    font(),
    firstPaint(),
    contentPolicy(),
    offline(),
    previewPicture(),
    bundled.write,
    manual(),
    standaloneOnDemand(),
  ],
  worker: { format: 'es', plugins: () => [bundled.collect] },
  build: {
    target: 'es2023',
    sourcemap: true,
    modulePreload: { resolveDependencies: preloadsOf },
    // Few large files are intended (tools/chunks.mjs); `bench size` measures them.
    chunkSizeWarningLimit: 1000,
    rollupOptions: {
      output: { chunkFileNames: (chunk) => `assets/${chunkName(chunk)}-[hash].js`, codeSplitting: { groups: CHUNKS } },
      checks: { pluginTimings: false },
    },
  },
})
