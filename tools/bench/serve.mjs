// Serves dist/ like a CDN: with compression, caching and no directory listing. For benchmarks only.
import { createReadStream, existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { createServer } from 'node:http'
import path from 'node:path'
import { brotliCompressSync, gzipSync } from 'node:zlib'

const TYPES = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.woff2': 'font/woff2',
  '.json': 'application/json',
  '.webmanifest': 'application/manifest+json',
}

const PACKET_BYTES = 1460
const PACK = { br: (bytes) => brotliCompressSync(bytes), gzip: (bytes) => gzipSync(bytes, { level: 9 }) }

/** Compresses the files beforehand: Brotli would take a core for seconds while the page is measured. */
function compressed(folder) {
  const files = readdirSync(folder, { recursive: true }).map((name) => path.join(folder, name))
  const texts = files.filter((file) => TYPES[path.extname(file)])
  return new Map(texts.map((file) => [`br ${file}`, PACK.br(readFileSync(file))]))
}

/**
 * Sends responses as over one slow line: each starts after a round trip, and all share the bandwidth, a packet at a time.
 * The browser's own throttling would not reach the requests of a worker.
 */
function slowSender({ roundTripMs, bytesPerSecond }) {
  const sending = []
  let lineFreeAt = 0
  const sendNext = () => {
    while (sending.length > 0 && lineFreeAt <= performance.now()) {
      const { response, bytes } = sending.shift()
      const packet = bytes.subarray(0, PACKET_BYTES)
      lineFreeAt += (packet.length / bytesPerSecond) * 1000
      response.write(packet)
      if (packet.length === bytes.length) response.end()
      else if (!response.destroyed) sending.push({ response, bytes: bytes.subarray(PACKET_BYTES) })
    }
    if (sending.length > 0) setTimeout(sendNext, lineFreeAt - performance.now())
  }
  return (response, head, bytes) =>
    setTimeout(() => {
      sending.push({ response: response.writeHead(200, head), bytes })
      if (sending.length > 1) return
      lineFreeAt = Math.max(lineFreeAt, performance.now())
      sendNext()
    }, roundTripMs)
}

/**
 * Starts a server on a free port; resolves to `{ url, close }`. With a `network`, it is slow. Without `brotli`, it
 * uses gzip like the supplied nginx configuration.
 */
export async function serve(folder, { network, brotli = false } = {}) {
  const cache = brotli ? compressed(folder) : new Map()
  const send = network ? slowSender(network) : (response, head, bytes) => response.writeHead(200, head).end(bytes)
  const server = createServer((request, response) => {
    const { pathname } = new URL(`http://localhost${request.url ?? '/'}`)
    const file = path.join(folder, pathname === '/' ? 'index.html' : path.normalize(pathname))
    if (!file.startsWith(folder) || !existsSync(file) || !statSync(file).isFile()) {
      response.writeHead(404).end()
      return
    }
    const type = TYPES[path.extname(file)]
    if (!type) {
      response.writeHead(200)
      createReadStream(file).pipe(response)
      return
    }
    const encoding = brotli && /\bbr\b/.test(request.headers['accept-encoding'] ?? '') ? 'br' : 'gzip'
    const key = `${encoding} ${file}`
    if (!cache.has(key)) cache.set(key, PACK[encoding](readFileSync(file)))
    // Asset names contain a hash of their content.
    const lasts = pathname.startsWith('/assets/') ? 'public, max-age=31536000, immutable' : 'no-cache'
    send(response, { 'content-type': type, 'content-encoding': encoding, 'cache-control': lasts }, cache.get(key))
  })
  await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve))
  return { url: `http://127.0.0.1:${server.address().port}/`, close: () => server.close() }
}
