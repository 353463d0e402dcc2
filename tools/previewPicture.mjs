// Adds a picture to the preview card that chat programs show for a link. Open Graph needs its absolute address, so a
// build has it only if MESOSCOPE_URL says where the page will be hosted.

/** One of the manual's pictures. */
const PICTURE = 'docs/pictures/launch.png'

/** @param {string | undefined} pageUrl */
export function previewPicture(pageUrl = process.env.MESOSCOPE_URL) {
  if (pageUrl && !(/^https?:\/\//.test(pageUrl) && URL.canParse(pageUrl)))
    throw new Error(`MESOSCOPE_URL: '${pageUrl}' is not a web address such as https://example.org/mesoscope/`)
  const folder = pageUrl?.replace(/(?:\/index\.html|\/)?$/, '/')
  const picture = pageUrl && new URL(PICTURE, folder).href.replaceAll('&', '&amp;')
  const tags = `<meta property="og:image" content="${picture}" />\n    <meta name="twitter:card" content="summary_large_image" />`
  return {
    name: 'preview-picture',
    // Before the inline styles, because some chat programs read only the first 32 kB of a page.
    transformIndexHtml: (html) =>
      picture ? html.replace('<meta property="og:', (next) => `${tags}\n    ${next}`) : html,
  }
}
