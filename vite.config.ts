import react from '@vitejs/plugin-react'
import { defineConfig } from 'vite'
import { licenses } from './tools/licenses.mjs'
import { offline } from './tools/offline.mjs'
import { contentPolicy } from './tools/policy.mjs'
import { CHUNKS, firstPaint, WORKER_CHUNKS } from './tools/firstPaint.mjs'
import { firstRecords } from './tools/firstRecords.mjs'
import { firstTexts } from './tools/firstTexts.mjs'

const bundled = licenses({ serviceWorker: true })

/** Configuration of the page: build, development server and preview. */
export default defineConfig({
  base: './',
  plugins: [react(), firstPaint(), firstRecords(), firstTexts(), contentPolicy(), offline(), bundled.write],
  worker: {
    format: 'es',
    plugins: () => [bundled.collect],
    rollupOptions: { output: { codeSplitting: { groups: WORKER_CHUNKS } } },
  },
  build: {
    target: 'es2023',
    sourcemap: true,
    // The page's script is one file; what it may weigh is what `bench size` says.
    chunkSizeWarningLimit: 700,
    rollupOptions: { output: { codeSplitting: { groups: CHUNKS } }, checks: { pluginTimings: false } },
  },
})
