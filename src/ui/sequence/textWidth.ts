/** Measures texts of the pictures, so that names and labels get enough room in each language. */
let pen: CanvasRenderingContext2D | null = null
/** The page's fonts, which depend on its language only. Reading them forces a layout. */
let fonts: { readonly lang: string; readonly family: string } | null = null

/** `font`: weight and size, as in `600 15px`. */
export function widthOf(text: string, font: string): number {
  pen ??= document.createElement('canvas').getContext('2d')
  if (!pen) return text.length * 7
  const root = document.documentElement
  if (fonts?.lang !== root.lang)
    fonts = { lang: root.lang, family: getComputedStyle(root).getPropertyValue('--font-sans') }
  pen.font = `${font} ${fonts.family}`
  return pen.measureText(text).width
}
