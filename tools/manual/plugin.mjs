// Adds the manual to a build as the folder `docs`, and serves it under `npm run dev`.
import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { manualFiles } from './files.mjs'

const TYPES = {
  '.html': 'text/html',
  '.css': 'text/css',
  '.js': 'text/javascript',
  '.png': 'image/png',
}

export function manual() {
  return {
    name: 'manual',
    writeBundle({ dir }) {
      for (const [name, render] of manualFiles()) {
        const file = path.join(dir, 'docs', name)
        mkdirSync(path.dirname(file), { recursive: true })
        writeFileSync(file, render())
      }
    },
    configureServer({ middlewares }) {
      middlewares.use('/docs', (request, response, next) => {
        const name = new URL(request.url, 'http://localhost').pathname.slice(1) || 'index.html'
        const render = manualFiles().get(name)
        if (!render) return next()
        response.setHeader('content-type', TYPES[path.extname(name)] ?? 'text/plain').end(render())
      })
    },
  }
}
