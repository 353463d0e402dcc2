import { builtinModules } from 'node:module'
import { defineConfig } from 'vite'
import { licenses } from './tools/licenses.mjs'

/** The headless program for plain Node: itself, the thread of a large run, and the library of the package. */
export default defineConfig({
  publicDir: false,
  plugins: [licenses().write],
  build: {
    ssr: true,
    outDir: 'node_modules/.mesoscope',
    emptyOutDir: false,
    target: 'node26',
    minify: false,
    rollupOptions: {
      input: { main: 'src/cli/main.ts', runThread: 'src/cli/runThread.ts', library: 'src/cli/library.ts' },
      // Names stay for stack traces. The source's comments would be a tenth of the package.
      output: { entryFileNames: '[name].mjs', chunkFileNames: '[name].mjs', comments: { jsdoc: false } },
      external: [/^node:/, ...builtinModules],
    },
  },
  ssr: { noExternal: true },
})
