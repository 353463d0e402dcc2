import { describe, expect, it } from 'vitest'
import { toBase64url } from '#base/base64url.ts'
import { deflate } from '#store/links/deflate.ts'
import { wrapCaption, sheetPicture, type CaptionedPicture } from './sheetPicture.ts'
import { unpackPicture } from './storedPicture.ts'

const PICTURE = {
  svg: '<svg xmlns="http://www.w3.org/2000/svg" width="100" height="50"><pattern id="p"/><rect fill="url(#p)"/></svg>',
  width: 100,
  height: 50,
}

function aFrame(caption: string): CaptionedPicture {
  return { picture: PICTURE, caption }
}

describe('the parts as one picture', () => {
  it('arranges the frames vertically, with their captions as plain text', () => {
    const { svg, width, height } = sheetPicture([aFrame('first'), aFrame('<script>alert(1)</script>\u0000')])
    expect(svg).toContain('1. first')
    expect(svg).not.toContain('<script')
    expect(svg).not.toContain('\u0000')
    expect(width).toBe(148)
    const places = [...svg.matchAll(/translate\(24 (\d+)\)/g)].map(([, y]) => Number(y))
    expect(places).toHaveLength(2)
    expect(places[1]).toBeGreaterThan((places[0] as number) + PICTURE.height)
    expect(height).toBeGreaterThan((places[1] as number) + PICTURE.height)
  })

  it('gives the patterns of each frame separate ids', () => {
    const { svg } = sheetPicture([aFrame(''), aFrame('')])
    expect(svg.match(/id="[^"]+"|url\(#[^)]+\)/g)).toEqual(['id="f0-p"', 'url(#f0-p)', 'id="f1-p"', 'url(#f1-p)'])
  })

  it('wraps captions in any script', () => {
    expect(wrapCaption('one two three', 60)).toEqual(['one two', 'three'])
    expect(wrapCaption('管理节点把空闲资源发给调度器', 100).join('')).toBe('管理节点把空闲资源发给调度器')
    expect(wrapCaption('x'.repeat(50), 100).every((line) => line.length <= 13)).toBe(true)
    expect(wrapCaption('', 100)).toEqual([])
    // A leading number is not alone in its line, and no line starts with a full stop.
    const lines = wrapCaption('2. 应用提交之后，管理节点再次发出邀约。', 170)
    expect(lines[0]).toMatch(/^2\. 应用/)
    expect(lines.join('')).toBe('2. 应用提交之后，管理节点再次发出邀约。')
    for (let width = 60; width < 400; width += 7)
      for (const line of wrapCaption('2. 应用提交之后，管理节点再次发出邀约。', width))
        expect(line).not.toMatch(/^[，。]/)
  })
})

describe('a stored picture', () => {
  const stored = async (svg: string) => ({
    width: 100,
    height: 50,
    z: toBase64url(await deflate(new TextEncoder().encode(svg))),
  })

  it('is restored unchanged', async () => {
    expect(await unpackPicture(await stored(PICTURE.svg))).toEqual(PICTURE)
  })

  it('is omitted if it is damaged or not a picture', async () => {
    const page = await stored('<html><script>alert(1)</script></html>')
    for (const one of [{ ...page, z: '!' }, { ...page, z: 'AAAA' }, page]) expect(await unpackPicture(one)).toBe(null)
  })

  it('cannot bring a script into the exported file', () => {
    const picture = { ...PICTURE, svg: '<svg onload="alert(1)"><script>alert(1)</script></svg>' }
    const { svg } = sheetPicture([{ picture, caption: '', isUntrusted: true }])
    expect(svg).not.toMatch(/<script|<svg onload/)
    expect(svg).toContain('<image')
  })
})
