import { describe, expect, it } from 'vitest'
import { MAX_FRAMES } from '#store/persistence/workspace.ts'
import { packed, unpacked } from './keptPictures.ts'
import { linesOf, movedFrame, storyboardPicture, withCaption, withFrame, withoutFrame, type Frame } from './frames.ts'

const PICTURE = {
  svg: '<svg xmlns="http://www.w3.org/2000/svg" width="100" height="50"><pattern id="p"/><rect fill="url(#p)"/></svg>',
  width: 100,
  height: 50,
}

function aFrame(caption: string): Frame {
  return { picture: PICTURE, caption, ordinal: 3, at: 7 }
}

describe('a storyboard', () => {
  it('arranges the frames vertically, with their captions as plain text', () => {
    const { svg, width, height } = storyboardPicture([aFrame('first'), aFrame('<script>alert(1)</script>\u0000')])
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
    const { svg } = storyboardPicture([aFrame(''), aFrame('')])
    expect(svg.match(/id="[^"]+"|url\(#[^)]+\)/g)).toEqual(['id="f0-p"', 'url(#f0-p)', 'id="f1-p"', 'url(#f1-p)'])
  })

  it('keeps the newest frames, which can be reordered, captioned and removed', () => {
    let frames: readonly Frame[] = []
    for (let n = 0; n < MAX_FRAMES + 3; n += 1) frames = withFrame(frames, aFrame(`${n}`))
    expect(frames).toHaveLength(MAX_FRAMES)
    const three = frames.slice(0, 3)
    const texts = (all: readonly Frame[]) => all.map(({ caption }) => caption)
    expect(texts(movedFrame(three, 2, -1))).toEqual(['3', '5', '4'])
    expect(texts(movedFrame(three, 0, -1))).toEqual(['3', '4', '5'])
    expect(texts(withoutFrame(three, 1))).toEqual(['3', '5'])
    expect(texts(withCaption(three, 1, 'x'.repeat(999)))[1]).toHaveLength(300)
  })

  it('wraps captions in any script', () => {
    expect(linesOf('one two three', 60)).toEqual(['one two', 'three'])
    expect(linesOf('管理节点把空闲资源发给调度器', 100).join('')).toBe('管理节点把空闲资源发给调度器')
    expect(linesOf('x'.repeat(50), 100).every((line) => line.length <= 13)).toBe(true)
    expect(linesOf('', 100)).toEqual([])
    // A leading number is not alone in its line, and no line starts with a full stop.
    const lines = linesOf('2. 应用提交之后，管理节点再次发出邀约。', 170)
    expect(lines[0]).toMatch(/^2\. 应用/)
    expect(lines.join('')).toBe('2. 应用提交之后，管理节点再次发出邀约。')
    for (let width = 60; width < 400; width += 7)
      for (const line of linesOf('2. 应用提交之后，管理节点再次发出邀约。', width)) expect(line).not.toMatch(/^[，。]/)
  })
})

describe('a stored frame', () => {
  it('is restored unchanged', async () => {
    const frame = aFrame('第一幅 "quoted"')
    expect(await unpacked([await packed(frame)])).toEqual([frame])
  })

  it('is omitted if its picture is damaged, forged or not a picture', async () => {
    const good = await packed(aFrame('x'))
    const page = await packed({
      ...aFrame('x'),
      picture: { ...PICTURE, svg: '<html><script>alert(1)</script></html>' },
    })
    expect(await unpacked([{ ...good, z: '!' }, { ...good, z: 'AAAA' }, page, good])).toHaveLength(1)
  })
})
