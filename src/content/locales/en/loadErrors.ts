/** The card that is shown if files of the page cannot be loaded. The build writes these texts into the page. */
export default {
  fresh: 'A new version is available. Reload to continue at the same moment.',
  away: 'There is no network, and this part of the page is not loaded yet. Reload when the network is back: your moment stays.',
  file: 'Browsers do not run this page from a file. Serve its folder, for instance with: npx mesoscope',
  slow: 'This page takes unusually long to load. Reload it, or wait on.',
  old: 'This browser is too old for the page, and parts of it will not work. It needs Chrome or Edge 117, Firefox 125 or Safari 17, or newer.',
  reload: 'Reload',
} as const
