import react from '@vitejs/plugin-react'
import { defineConfig } from 'vitest/config'
import { licenses } from './tools/licenses.mjs'
import { offline } from './tools/offline.mjs'
import { contentPolicy } from './tools/policy.mjs'
import { CHUNKS, firstPaint } from './tools/firstPaint.mjs'

const bundled = licenses({ serviceWorker: true })

/** One configuration for the page (build, dev, preview) and for the unit tests. */
export default defineConfig({
  base: './',
  plugins: [react(), firstPaint(), contentPolicy(), offline(), bundled.write],
  worker: { format: 'es', plugins: () => [bundled.collect] },
  build: {
    target: 'es2023',
    sourcemap: true,
    // The page's script is one file; what it may weigh is what `bench size` says.
    chunkSizeWarningLimit: 700,
    rollupOptions: { output: { codeSplitting: { groups: CHUNKS } }, checks: { pluginTimings: false } },
  },
  test: {
    coverage: { provider: 'v8', include: ['src/**'] },
    // A bound for what hangs, not a measure of speed: the machines are noisy.
    testTimeout: 120_000,
    tags: [{ name: 'long', description: 'runs many or large clusters; only `npm test -- --all` includes it' }],
    projects: [
      {
        extends: true,
        test: {
          name: 'unit',
          environment: 'node',
          include: ['src/**/*.test.{ts,tsx}'],
          exclude: ['src/**/*.browser.test.*', 'src/**/*.fuzz.test.*', 'src/**/*.package.test.*'],
          isolate: false,
        },
      },
      {
        extends: true,
        test: {
          name: 'fuzz',
          environment: 'node',
          include: ['src/**/*.fuzz.test.ts'],
        },
      },
      {
        extends: true,
        test: {
          name: 'package',
          environment: 'node',
          include: ['src/**/*.package.test.ts'],
          globalSetup: 'tools/packageSetup.mjs',
          hookTimeout: 300_000,
        },
      },
      {
        extends: true,
        test: {
          name: 'webkit',
          environment: 'node',
          include: ['e2e/webkit/*.test.ts'],
          hookTimeout: 120_000,
        },
      },
    ],
  },
})
