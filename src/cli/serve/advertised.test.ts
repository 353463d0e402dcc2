import { expect, it } from 'vitest'
import { advertisedIp } from './advertised.ts'

it.each([
  ['localhost', '[::1]:4173', '::1', '127.0.0.1'],
  ['192.0.2.7', 'box:4173', '192.0.2.7', '192.0.2.7'],
  ['0.0.0.0', '192.0.2.7:8080', '198.51.100.2', '192.0.2.7'],
  ['0.0.0.0', 'localhost:8080', '198.51.100.2', '127.0.0.1'],
  ['::', 'box:4173', '::ffff:192.0.2.7', '192.0.2.7'],
  ['::', '[2001:db8::1]:4173', '2001:db8::1', '2001:db8::1'],
])('a server on %s, asked as %s on %s, advertises %s', (bound, header, local, ip) => {
  expect(advertisedIp(bound, header, local)).toBe(ip)
})
