import { describe, expect, it } from 'vitest'
import { shortLinkForTyping } from './typedLink.ts'

const PAGE = 'https://example.org/mesoscope/'

describe('the printed link', () => {
  it('contains only scenario, seed and moment', () => {
    const link = `${PAGE}#/s/first-app?v=1&seed=7&at=32&t=3&n=GET%20/v2/info&k=c2f1e149&title=Who%20decides&ask=Why%3F`
    expect(shortLinkForTyping(link)).toBe(`${PAGE}#/s/first-app?v=1&seed=7&at=32`)
  })

  it('is omitted if the link contains a scenario or changes', () => {
    expect(shortLinkForTyping(`${PAGE}#/s/first-app?v=1&at=32&x=i4420FH`)).toBe(null)
    expect(shortLinkForTyping(`${PAGE}#/d/VZBNasNADIWv?v=1&at=32`)).toBe(null)
  })
})
