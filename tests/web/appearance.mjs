import { axe, picture, setColorScheme } from './support.mjs'

const APPEARANCES = [1440, 390, 700].flatMap((width) => ['light', 'dark'].map((colorScheme) => ({ width, colorScheme })))
let nextIndex = 0

/**
 * Returns axe violations and horizontal overflow. Calls rotate through the themes and widths; with MDASH_ALL_LOOKS, each call checks all
 * six.
 */
export async function findAppearanceFlaws(page, name) {
  const [flaws, before] = [[], page.viewportSize()]
  for (const { width, colorScheme } of process.env.MDASH_ALL_LOOKS ? APPEARANCES : [APPEARANCES[nextIndex++ % APPEARANCES.length]]) {
    const appearance = `${name}-${width}-${colorScheme}`
    await page.setViewportSize({ width, height: 900 })
    await setColorScheme(page, colorScheme)
    await page.evaluate(() => scrollTo(0, 0)) // axe reports targets partly hidden by the top bar as too small
    await picture(page, appearance)
    flaws.push(...(await axe(page)).map((line) => `${appearance}: ${line}`))
    if (await page.evaluate(() => document.documentElement.scrollWidth > innerWidth)) flaws.push(`${appearance} scrolls sideways`)
  }
  await page.setViewportSize(before)
  return flaws
}
