import { describe, expect, it } from 'vitest'
import { TestCluster } from './cluster.fixture.ts'
import { refuseForeignRequest } from './guard.ts'

const PAGE = 'http://localhost:8000'
const FROM_PAGE = { referer: `${PAGE}/index.html`, 'sec-fetch-site': 'cross-site' }

function status(headers: object, { path = '/master/state', jsonp = 'a.b._0', method = 'GET', allowed = PAGE } = {}) {
  const query = new Map([['jsonp', [jsonp]]])
  const asked = { method, path, query, headers: { host: '127.0.0.1:4173', ...headers }, body: '' }
  return refuseForeignRequest(asked, new Set(['127.0.0.1']), allowed || null)?.status ?? 200
}

describe('jsonp', () => {
  it('is answered as a script to the allowed page', () => {
    expect(status(FROM_PAGE)).toBe(200)
    expect(new TestCluster().ask('GET', '/weights?jsonp=a.b._0')).toMatchObject({
      headers: { 'content-type': 'text/javascript; charset=utf-8' },
      text: 'a.b._0([])',
    })
  })

  it('is off by default', () => {
    expect(status(FROM_PAGE, { allowed: '' })).toBe(403)
  })

  it.each([
    {},
    { referer: 'http://localhost:8001/' },
    { referer: 'http://localhost:80001/' },
    { referer: `${PAGE}@other.invalid/` },
    { referer: `http://other.invalid/${PAGE}/` },
    { ...FROM_PAGE, origin: 'http://localhost:8001' },
    { ...FROM_PAGE, host: 'other.invalid' },
  ])('is refused with the headers %j', (headers) => {
    expect(status(headers)).toBe(403)
  })

  it.each(['', 'alert(1)//', 'a..b', '1a', 'a\n', 'a'.repeat(129)])('refuses the callback %j', (jsonp) => {
    expect(status(FROM_PAGE, { jsonp })).toBe(400)
  })

  it.each([{ path: '/v2/apps' }, { path: '/live' }, { path: '/teardown', method: 'POST' }])(
    'opens nothing else to the page: %j',
    (request) => {
      expect(status(FROM_PAGE, request)).toBe(403)
    },
  )
})
