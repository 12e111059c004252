import { axe, picture, setColorScheme } from './support.mjs'

const LOOKS = [1440, 390, 700].flatMap((width) => ['light', 'dark'].map((colorScheme) => ({ width, colorScheme })))
let turn = 0

/** What axe finds, and whether the page scrolls sideways. Themes and widths take turns; with MDASH_ALL_LOOKS each call gets all six. */
export async function flawsOfLook(page, name) {
  const [flaws, before] = [[], page.viewportSize()]
  for (const { width, colorScheme } of process.env.MDASH_ALL_LOOKS ? LOOKS : [LOOKS[turn++ % LOOKS.length]]) {
    const look = `${name}-${width}-${colorScheme}`
    await page.setViewportSize({ width, height: 900 })
    await setColorScheme(page, colorScheme)
    await page.evaluate(() => scrollTo(0, 0)) // what has scrolled under the top bar is too small for axe
    await picture(page, look)
    flaws.push(...(await axe(page)).map((line) => `${look}: ${line}`))
    if (await page.evaluate(() => document.documentElement.scrollWidth > innerWidth)) flaws.push(`${look} scrolls sideways`)
  }
  await page.setViewportSize(before)
  return flaws
}
