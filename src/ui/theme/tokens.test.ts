import { areSimilarColors } from '#facts/trace/owners.ts'
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'

const css = readFileSync(new URL('tokens.css', import.meta.url), 'utf8')

/** The colours of a theme, by name. */
function colours(theme: 'light' | 'dark'): Map<string, string> {
  const colour = new RegExp(`--([\\w-]+):[^;]*var\\(--${theme}, (#[0-9a-f]{6})\\)`, 'g')
  return new Map([...css.matchAll(colour)].map(([, name = '', value = '']) => [name, value]))
}

const light = colours('light')
const dark = colours('dark')

type Rgb = readonly [number, number, number]

/** Linear RGB, 0..1. */
function linear(hex: string): Rgb {
  const of = (i: number): number => {
    const value = parseInt(hex.slice(i, i + 2), 16) / 255
    return value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4
  }
  return [of(1), of(3), of(5)]
}

/** Contrast of two colours by WCAG 2. */
function contrast(a: string, b: string): number {
  const luminance = (hex: string): number => {
    const [r, g, blue] = linear(hex)
    return 0.2126 * r + 0.7152 * g + 0.0722 * blue
  }
  const [x, y] = [luminance(a) + 0.05, luminance(b) + 0.05]
  return Math.max(x, y) / Math.min(x, y)
}

function apply(matrix: readonly (readonly [number, number, number])[], [r, g, b]: Rgb): Rgb {
  return matrix.map(([x, y, z]) => x * r + y * g + z * b) as unknown as Rgb
}

/** Converts linear sRGB to OKLab. */
function oklab(rgb: Rgb): Rgb {
  const lms = apply(
    [
      [0.4122214708, 0.5363325363, 0.0514459929],
      [0.2119034982, 0.6806995451, 0.1073969566],
      [0.0883024619, 0.2817188376, 0.6299787005],
    ],
    rgb,
  ).map((x) => Math.cbrt(Math.max(0, x))) as unknown as Rgb
  return apply(
    [
      [0.2104542553, 0.793617785, -0.0040720468],
      [1.9779984951, -2.428592205, 0.4505937099],
      [0.0259040371, 0.7827717662, -0.808675766],
    ],
    lms,
  )
}

/** Simulation of colour vision deficiencies on linear sRGB: Machado, Oliveira, Fernandes 2009, severity 1. */
const SEEN = {
  normal: [
    [1, 0, 0],
    [0, 1, 0],
    [0, 0, 1],
  ],
  protanopia: [
    [0.152286, 1.052583, -0.204868],
    [0.114503, 0.786281, 0.099216],
    [-0.003882, -0.048116, 1.051998],
  ],
  deuteranopia: [
    [0.367322, 0.860646, -0.227968],
    [0.280085, 0.672501, 0.047413],
    [-0.01182, 0.04294, 0.968881],
  ],
  tritanopia: [
    [1.255528, -0.076749, -0.178779],
    [-0.078411, 0.930809, 0.147602],
    [0.004733, 0.691367, 0.3039],
  ],
} as const

function distance(a: string, b: string, eye: keyof typeof SEEN): number {
  const clamp = (rgb: Rgb): Rgb => rgb.map((x) => Math.min(1, Math.max(0, x))) as unknown as Rgb
  const [x, y] = [a, b].map((hex) => oklab(clamp(apply(SEEN[eye], linear(hex))))) as [Rgb, Rgb]
  return 100 * Math.hypot(x[0] - y[0], x[1] - y[1], x[2] - y[2])
}

const EYES = Object.keys(SEEN) as (keyof typeof SEEN)[]
const OWNERS = [1, 2, 3, 4, 5, 6, 7].map((n) => `owner-${n}`)
const THEMES = [
  ['light', light],
  ['dark', dark],
] as const

describe.each(THEMES)('the palette in the %s theme', (_name, theme) => {
  const colour = (name: string): string => theme.get(name) ?? '#missing'

  it('draws the beads of lanes with a contrast of at least 3:1', () => {
    const drawn = ['lane-client', 'lane-master', 'lane-agent', 'lane-executor', 'control-edge']
    for (const name of drawn) {
      expect(contrast(colour(name), colour('panel')), name).toBeGreaterThanOrEqual(3)
    }
  })

  it('writes text with a contrast of at least 4.5:1 on every background', () => {
    for (const text of ['text-1', 'text-2', 'text-3']) {
      for (const ground of ['app', 'panel', 'canvas', 'raise', 'ahead', 'tint', 'well']) {
        expect(contrast(colour(text), colour(ground)), `${text} on ${ground}`).toBeGreaterThanOrEqual(4.5)
      }
    }
    expect(contrast(colour('text-quiet'), colour('canvas'))).toBeGreaterThanOrEqual(4.5)
    expect(contrast(colour('text-1'), colour('thumb'))).toBeGreaterThanOrEqual(4.5)
    expect(contrast(colour('on-ink'), colour('ink'))).toBeGreaterThanOrEqual(7)
  })

  it('writes owners and trouble with a contrast of at least 4.5:1, and labels on those tones too', () => {
    for (const name of [...OWNERS, 'owner-none', 'trouble']) {
      for (const other of ['panel', 'canvas', 'raise', 'on-owner']) {
        expect(contrast(colour(name), colour(other)), `${name}, ${other}`).toBeGreaterThanOrEqual(4.5)
      }
    }
  })

  it('writes labels on fills with a contrast of at least 4.5:1', () => {
    for (const name of OWNERS)
      expect(contrast(colour(`${name}-fill`), colour(`${name}-label`)), name).toBeGreaterThanOrEqual(4.5)
  })

  it.each(EYES)('keeps fills apart with %s vision, in OKLab × 100', (eye) => {
    const fills = OWNERS.map((name) => `${name}-fill`)
    for (const [i, a] of fills.entries())
      for (const b of fills.slice(i + 1))
        expect(distance(colour(a), colour(b), eye), `${a}, ${b}`).toBeGreaterThan(eye === 'normal' ? 16 : 8)
  })

  it('keeps the colour of duplicates apart from every fill', () => {
    for (const name of OWNERS)
      expect(distance(colour(`${name}-fill`), colour('duplicate'), 'normal'), name).toBeGreaterThan(15)
  })

  it.each(EYES)('keeps the lines of competing frameworks apart with %s vision', (eye) => {
    for (const [i, a] of OWNERS.entries())
      for (const [k, b] of OWNERS.entries())
        if (!areSimilarColors(i + 1, k + 1))
          expect(distance(colour(a), colour(b), eye), `${a}, ${b}`).toBeGreaterThan(eye === 'normal' ? 18 : 6)
  })

  it('shows the focus with a contrast of at least 3:1', () => {
    for (const ground of ['panel', 'canvas', 'app']) {
      expect(contrast(colour('focus'), colour(ground))).toBeGreaterThanOrEqual(3)
    }
  })
})

describe('the dark theme', () => {
  it('is the same whether chosen or the system’s', () => {
    const block = (opening: string) => css.split(opening)[1]?.split('}')[0]?.replace(/\s+/g, ' ')
    expect(block(":root[data-theme='dark'] {")).toContain('--dark: initial')
    expect(block(":root:not([data-theme='light']) {")).toBe(block(":root[data-theme='dark'] {"))
  })

  it('has every colour of the light one', () => {
    expect([...dark.keys()]).toEqual([...light.keys()])
    expect(css).not.toMatch(/: #[0-9a-f]{6}/)
  })
})

describe('forced colours', () => {
  it('replace all colours of the theme', () => {
    const forced = css.slice(css.indexOf('forced-colors'))
    for (const name of light.keys()) expect(forced, name).toContain(`--${name}:`)
    expect(forced).not.toMatch(/#[0-9a-f]{6}/)
  })
})
