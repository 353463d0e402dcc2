import react from '@vitejs/plugin-react'
import { defineConfig } from 'vite'
import { licenses } from './tools/licenses.mjs'
import { offline } from './tools/offline.mjs'
import { contentPolicy } from './tools/policy.mjs'
import { CHUNKS, preloadsOf, sharedWorker } from './tools/chunks.mjs'
import { errorReporting } from './tools/errorReporting.mjs'
import { firstPaint } from './tools/firstPaint.mjs'
import { firstRecords } from './tools/firstRecords.mjs'
import { firstTexts } from './tools/firstTexts.mjs'
import { workloadCode } from './tools/workloadCode.mjs'

const bundled = licenses({ serviceWorker: true })

/** Configuration of the page: build, development server and preview. */
export default defineConfig({
  base: './',
  plugins: [
    react(),
    sharedWorker(),
    workloadCode(),
    errorReporting(),
    firstPaint(),
    firstRecords(),
    firstTexts(),
    contentPolicy(),
    offline(),
    bundled.write,
  ],
  worker: { format: 'es', plugins: () => [bundled.collect] },
  build: {
    target: 'es2023',
    sourcemap: true,
    modulePreload: { resolveDependencies: preloadsOf },
    // The page's script is one file; what it may weigh is what `bench size` says.
    chunkSizeWarningLimit: 700,
    rollupOptions: { output: { codeSplitting: { groups: CHUNKS } }, checks: { pluginTimings: false } },
  },
})
