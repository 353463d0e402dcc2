import { describe, expect, it } from 'vitest'
import { appName, splitAfterSlashes } from './appName.ts'

describe("an app's name", () => {
  it('is the complete id if it fits', () => {
    expect(appName('/web')).toEqual({ title: '/web', path: null })
    expect(appName('/shop/eu-west/web')).toEqual({ title: '/shop/eu-west/web', path: null })
  })

  it('is the last part of a long id, with the groups as its path', () => {
    expect(appName('/prod/payments-gateway-service')).toEqual({ title: 'payments-gateway-service', path: '/prod' })
    expect(appName('/a-single-name-that-is-very-long')).toEqual({
      title: '/a-single-name-that-is-very-long',
      path: null,
    })
  })

  it('wraps only after a slash', () => {
    expect(splitAfterSlashes('/shop/eu-west')).toEqual(['/shop/', 'eu-west'])
    expect(splitAfterSlashes('payments-gateway')).toEqual(['payments-gateway'])
  })
})
