import { describe, expect, it } from 'vitest'
import { isLocalAddress, parseAddress, sharedAddress } from './publicAddress.ts'

describe('the public address', () => {
  it.each([
    'http://localhost:5173/',
    'http://127.0.0.1/',
    'http://[::1]:80/',
    'http://a.localhost/',
    'http://0.0.0.0/',
  ])('is needed at %s', (address) => expect(isLocalAddress(address)).toBe(true))

  it.each(['https://example.org/', 'http://localhost.example.org/', 'http://127.example.org/'])(
    'is not needed at %s',
    (address) => expect(isLocalAddress(address)).toBe(false),
  )

  it.each([
    [' https://example.org/mesoscope/ ', 'https://example.org/mesoscope/'],
    ['example.org', 'https://example.org/'],
    ['trainer:8080/lab/', 'https://trainer:8080/lab/'],
    ['192.168.1.20:8080', 'http://192.168.1.20:8080/'],
    ['laptop.local', 'http://laptop.local/'],
    ['http://user:secret@example.org/?lesson=quota#/s/first-app', 'http://example.org/'],
    ['javascript:alert(1)', null],
    ['ftp://example.org', null],
    ['two words', null],
    ['https://', null],
    ['', null],
  ])('reads "%s"', (text, address) => expect(parseAddress(text)).toBe(address))

  it('replaces only a local address', () => {
    const local = { origin: 'http://localhost:4173', pathname: '/' }
    expect(sharedAddress('example.org/m/', local)).toBe('https://example.org/m/')
    expect(sharedAddress('', local)).toBe('http://localhost:4173/')
    expect(sharedAddress('example.org', { origin: 'https://example.com', pathname: '/a/' })).toBe(
      'https://example.com/a/',
    )
  })
})
