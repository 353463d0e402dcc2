// @module-tag long
import path from 'node:path'
import { createServer } from 'vite'
import { expect, it, onTestFinished } from 'vitest'

it('the development server adds the opening to the main page, not to the page of a benchmark', async () => {
  const server = await createServer({
    root: path.resolve(import.meta.dirname, '../..'),
    cacheDir: 'node_modules/.vite-page-test',
    server: { middlewareMode: true, ws: false, watch: null },
    optimizeDeps: { noDiscovery: true },
    logLevel: 'silent',
  })
  onTestFinished(() => server.close())
  const html = '<title></title><div id="root"></div>'
  expect(await server.transformIndexHtml('/index.html', html)).toContain('Who decides where?')
  expect(await server.transformIndexHtml('/tools/bench/drawn/index.html', html)).not.toContain('Who decides where?')
})
