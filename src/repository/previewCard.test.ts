import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { previewPicture } from '../../tools/previewPicture.mjs'

const pageAt = (pageUrl: string) => previewPicture(pageUrl).transformIndexHtml(readFileSync('index.html', 'utf8'))
const pictureAt = (pageUrl: string) => /"og:image" content="(.*)"/.exec(pageAt(pageUrl))?.[1]

it('has a title and a description for the preview card of a link', () => {
  expect(readFileSync('index.html', 'utf8').match(/og:\w+/g)).toEqual(['og:type', 'og:title', 'og:description'])
})

it.each(['', '/', '/index.html'])('names a picture of the manual below the address of the page%s', (end) => {
  const picture = 'docs/pictures/launch.png'
  expect(pictureAt(`https://example.org/mesoscope${end}`)).toBe(`https://example.org/mesoscope/${picture}`)
  expect(readFileSync(picture).length).toBeGreaterThan(0)
})

it('has no picture without an address, and refuses a wrong one', () => {
  expect(pictureAt('')).toBeUndefined()
  expect(() => pictureAt('example.org')).toThrow('MESOSCOPE_URL')
})

it('names the picture before the title, after which the build inlines its styles', () => {
  expect(pageAt('https://example.org/').split('<title>')[0]).toMatch(/og:image[^]*twitter:card/)
})
