import { readFileSync } from 'node:fs'
import react from '@vitejs/plugin-react'
import { defineConfig } from 'vite'
import { browserDotenv } from './tools/browserDotenv.mjs'
import { firstPaint } from './tools/firstPaint.mjs'
import { licenses } from './tools/licenses.mjs'
import { precompute } from './tools/precompute.mjs'
import { oneFile } from './tools/standalone/oneFile.mjs'
import { oneScript } from './tools/standalone/oneScript.mjs'

const { version } = JSON.parse(readFileSync(new URL('package.json', import.meta.url), 'utf8')) as { version: string }

/** The standalone page, dist/mesoscope.html (tools/standalone/README.md). */
export default defineConfig({
  mode: 'standalone',
  base: './',
  define: { 'import.meta.env.VERSION': JSON.stringify(version) },
  plugins: [react(), browserDotenv(), oneScript(), precompute(), firstPaint(), licenses().write, oneFile()],
  build: {
    target: 'es2023',
    emptyOutDir: false,
    copyPublicDir: false,
    cssCodeSplit: false,
    modulePreload: false,
    reportCompressedSize: false,
    // A classic script, because Chromium does not start a module worker from a blob in a local file.
    rollupOptions: {
      output: { format: 'iife', strict: true },
      transform: { define: { 'import.meta': '{}' } },
      checks: { pluginTimings: false },
    },
  },
})
