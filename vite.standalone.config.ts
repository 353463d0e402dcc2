import { hash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import path from 'node:path'
import react from '@vitejs/plugin-react'
import { defineConfig } from 'vite'
import { browserDotenv } from './tools/browserDotenv.mjs'
import { firstPaint } from './tools/firstPaint.mjs'
import { licenses } from './tools/licenses.mjs'
import { EXAMPLE_CARDS, precompute } from './tools/precompute.mjs'
import { oneFile } from './tools/standalone/oneFile.mjs'
import { oneScript } from './tools/standalone/oneScript.mjs'

const { version } = JSON.parse(readFileSync(new URL('package.json', import.meta.url), 'utf8')) as { version: string }

/** Shorter than Vite's class names, which also have a line number. */
const generateScopedName = (name: string, file: string): string =>
  `${name}_${hash('sha1', path.relative(import.meta.dirname, file), 'base64url').slice(0, 5)}`

/** The standalone page, dist/mesoscope.html (tools/standalone/README.md). */
export default defineConfig({
  mode: 'standalone',
  base: './',
  define: { 'import.meta.env.VERSION': JSON.stringify(version) },
  // The script has the simulator's machines anyway, so their charts are not stored a second time.
  plugins: [
    react(),
    browserDotenv(),
    oneScript(),
    precompute(EXAMPLE_CARDS),
    firstPaint(),
    licenses().write,
    oneFile(),
  ],
  css: { modules: { generateScopedName } },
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
