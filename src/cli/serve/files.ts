/** Serves the built page: content types, cache headers, compression (docs/hosting.md). */
import { promises as disk } from 'node:fs'
import type { IncomingMessage, ServerResponse } from 'node:http'
import path from 'node:path'
import { promisify } from 'node:util'
import { gzip } from 'node:zlib'
import { hashText } from '#base/rng.ts'

const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.woff2': 'font/woff2',
  '.txt': 'text/plain; charset=utf-8',
  '.json': 'application/json',
  '.map': 'application/json',
  '.webmanifest': 'application/manifest+json',
}
const COMPRESSIBLE = new Set(['.html', '.js', '.css', '.svg', '.json', '.map', '.webmanifest'])

interface CachedFile {
  readonly etag: string
  readonly bytes: Buffer
  readonly gzipped: Buffer | null
}

const gzipAsync = promisify(gzip)

/** Path of the requested file, or null if it is outside the folder. */
function fileOf(folder: string, url: string): string | null {
  try {
    const name = decodeURIComponent(new URL(url, 'http://localhost').pathname)
    const file = path.join(folder, name.endsWith('/') ? `${name}index.html` : name)
    return file.startsWith(folder + path.sep) && !file.includes('\0') ? file : null
  } catch {
    return null
  }
}

export type RequestHandler = (request: IncomingMessage, response: ServerResponse) => Promise<void>

/** Cache header. Names of assets contain a hash of their content, so browsers may cache them permanently. */
function cacheControlOf(folder: string, file: string): string {
  return path.relative(folder, file).startsWith('assets') ? 'public, max-age=31536000, immutable' : 'no-cache'
}

/**
 * Answers requests with the files of a folder; `headTag` is inserted into the page's head. A file that changes on disk
 * is read again.
 */
export function serveFiles(folder: string, headTag = ''): RequestHandler {
  const cache = new Map<string, CachedFile>()
  // After a restart with another tag, a browser must not keep its copy of the page.
  const tagHash = hashText(headTag).toString(36)

  async function loadFile(file: string): Promise<CachedFile | null> {
    const found = await disk.stat(file).catch(() => null)
    if (!found?.isFile()) return null
    const etag = `"${found.size.toString(36)}-${Math.trunc(found.mtimeMs).toString(36)}-${tagHash}"`
    const old = cache.get(file)
    if (old?.etag === etag) return old
    const isIndex = path.relative(folder, file) === 'index.html'
    const onDisk = await disk.readFile(file)
    const bytes = isIndex ? Buffer.from(onDisk.toString('utf8').replace('<title>', `${headTag}<title>`)) : onDisk
    const entry = { etag, bytes, gzipped: COMPRESSIBLE.has(path.extname(file)) ? await gzipAsync(bytes) : null }
    cache.set(file, entry)
    return entry
  }

  return async (request, response) => {
    if (request.method !== 'GET' && request.method !== 'HEAD') {
      response.writeHead(405, { allow: 'GET, HEAD' }).end()
      return
    }
    const file = fileOf(folder, request.url ?? '/')
    const entry = file === null ? null : await loadFile(file)
    // The relative links of a folder's index page work only if its address ends with a slash.
    if (file !== null && entry === null && (await loadFile(path.join(file, 'index.html')))) {
      response.writeHead(302, { location: `${encodeURIComponent(path.basename(file))}/` }).end()
      return
    }
    if (file === null || entry === null) {
      response.writeHead(404, { 'content-type': 'text/plain; charset=utf-8' }).end('There is no such page here.\n')
      return
    }
    const { etag, bytes, gzipped } = entry
    const headers = { etag, 'cache-control': cacheControlOf(folder, file), vary: 'accept-encoding' }
    if (request.headers['if-none-match'] === etag) {
      response.writeHead(304, headers).end()
      return
    }
    const body = gzipped !== null && /\bgzip\b/.test(String(request.headers['accept-encoding'] ?? '')) ? gzipped : bytes
    response.writeHead(200, {
      ...headers,
      'content-type': TYPES[path.extname(file)] ?? 'application/octet-stream',
      'content-length': body.length,
      ...(body === gzipped ? { 'content-encoding': 'gzip' } : {}),
    })
    response.end(request.method === 'HEAD' ? undefined : body)
  }
}
