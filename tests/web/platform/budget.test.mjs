// What a page may weigh: bytes of the built files, gzip level 9, and for a dashboard also what a browser gets from a node.
import assert from 'node:assert/strict'
import { readFileSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { after, before, describe, it } from 'node:test'
import { gzipSync } from 'node:zlib'
import { startNode } from '../node.mjs'
import { DIST, launch, open, ready } from '../support.mjs'

const KB = 1000
const gzip = (file) => gzipSync(readFileSync(join(DIST, file)), { level: 9 }).length
const sum = (files) => [...files].reduce((total, file) => total + gzip(file), 0)
const said = (name, bytes, limit) => process.stdout.write(`# ${name}: ${(bytes / KB).toFixed(1)} kB of ${limit} kB\n`)

/** Scripts and styles that a page names or preloads. */
const named = (html) => new Set([...html.matchAll(/(?:src|href)="__BASE__(public\/build\/[^"]+\.(?:js|css))"/g)].map((found) => found[1]))
const scripts = (files) => [...files].filter((file) => file.endsWith('.js'))
const styles = (files) => [...files].filter((file) => file.endsWith('.css'))

let login, index, dashboard, all
before(() => {
  login = named(readFileSync(join(DIST, 'login.html'), 'utf8'))
  const html = readFileSync(join(DIST, 'index.html'), 'utf8')
  index = named(html)
  dashboard = new Set([...index, ...(/name="dashboard-chunks" content="([^"]*)"/.exec(html)?.[1].split(' ').filter(Boolean) ?? [])])
  all = readdirSync(join(DIST, 'public/build')).map((file) => `public/build/${file}`)
})

const within = (name, bytes, limit) => {
  said(name, bytes, limit)
  assert.ok(bytes <= limit * KB, `${name}: ${bytes} bytes, at most ${limit} kB`)
}

/** The scripts that hold these texts, with all that they import, but those of the dashboard page. */
function beyondDashboard(...texts) {
  const code = new Map(scripts(all).map((file) => [file, readFileSync(join(DIST, file), 'utf8')]))
  const files = new Set(texts.map((text) => scripts(all).find((file) => !catalogues().includes(file) && code.get(file).includes(text)) ?? assert.fail(`no script holds ${text}`)))
  for (const file of files) for (const [, name] of code.get(file).matchAll(/(?:from|import)"\.\/([^"]+)"/g)) files.add(`public/build/${name}`)
  return [...files].filter((file) => !dashboard.has(file))
}

const catalogues = () => all.filter((file) => /\/(language|sentences|optionhelp|formlabels)-[\w-]+\.js$/.test(file) && !dashboard.has(file))
const editor = () => beyondDashboard('edit.undo', 'panel-editor', 'cm-scroller', 'option.ownUnit')

describe('budgets', () => {
  it('edits a panel within the gate', () => within('script of the editor', sum(editor()), 250))
  it('explores within the gate', () => within('script of Explore', sum(beyondDashboard('explore-panes', 'cm-scroller', 'table-scroll', 'log-line')), 250))
  it('signs in with little script', () => within('script to sign in', sum(scripts(login)), 25))
  it('opens a dashboard within the gate', () => within('script to open a dashboard', sum(scripts(dashboard)), 110))
  it('styles a dashboard within the gate', () => within('style of a dashboard', sum(styles(dashboard)), 15))
  it('ships little in all', () => within('everything but the editor and the languages', sum(all) - sum(editor()) - sum(catalogues()), 495))
  it("has each language in one file, and the node's sentences in another", () => catalogues().forEach((file) => within(file, gzip(file), 56)))
  it('has the code of the dashboard page among what it preloads', () => assert.ok(dashboard.size > index.size))
  it('opens a dashboard without the code of menus, tips and the clipboard', () => {
    const code = scripts(dashboard).map((file) => readFileSync(join(DIST, file), 'utf8')).join('')
    assert.deepEqual(['menu.csv', 'tip.more', 'share.pasteHere'].filter((text) => code.includes(text)), [])
  })
  it('has no fonts and no pictures to fetch', () => assert.deepEqual(all.filter((file) => !/\.(js|css)$/.test(file)), []))
})

describe('a first visit to a dashboard', () => {
  const panels = ['timeseries', 'stat', 'table', 'bargauge'].map((type, at) => ({
    id: at + 1,
    type,
    title: type,
    gridPos: { x: at * 6, y: 0, w: 6, h: 8 },
    targets: [{ scenarioId: 'random_walk' }],
  }))
  const templating = { list: [{ type: 'custom', name: 'site', query: 'north,south' }] }
  let browser, node
  before(async () => {
    ;[browser, node] = await Promise.all([launch(), startNode()])
  })
  after(() => Promise.all([browser?.close(), node?.stop()]))

  /** Fills with the bytes of each script as they came over the wire, headers included. */
  async function watchScripts(page) {
    const [names, bytes] = [new Map(), new Map()]
    const session = await page.context().newCDPSession(page)
    session.on('Network.responseReceived', ({ requestId, type, response }) => type === 'Script' && names.set(requestId, response.url))
    session.on('Network.loadingFinished', ({ requestId, encodedDataLength }) => {
      if (names.has(requestId)) bytes.set(names.get(requestId), encodedDataLength)
    })
    await session.send('Network.enable')
    return bytes
  }

  /** Each of these has its code fetched unasked when the panels are drawn. */
  async function useControls(page) {
    for (const [button, role] of [
      ['.time-button', 'dialog'],
      ['.p-head [aria-haspopup]', 'menu'],
      ['[data-variable] button', 'listbox'],
    ]) {
      await page.locator(button).first().click()
      await page.getByRole(role).waitFor()
      await page.keyboard.press('Escape')
    }
    await page.locator('.u-over').hover()
    await page.locator('.tip').waitFor()
  }

  it('is within the gate with its kinds of panels and all that follows the drawing', async () => {
    const { page } = await open({ browser, mock: node }, '/api/health')
    const post = (path, data) => page.request.post(`${node.url}/api/${path}`, { data, failOnStatusCode: true })
    await post('datasources', { name: 'test', type: 'testdata', access: 'proxy', isDefault: true })
    await post('dashboards/db', { dashboard: { uid: 'usual', title: 'Usual', schemaVersion: 39, panels, templating } })
    const bytes = await watchScripts(page)
    await Promise.all([page.waitForEvent('websocket'), page.goto(`${node.url}/d/usual`)])
    await ready(page, 'dashboard')
    await useControls(page)
    const total = [...bytes.values()].reduce((all, one) => all + one, 0)
    assert.ok(bytes.size > scripts(dashboard).length, `only these were seen: ${[...bytes.keys()]}`)
    within(`script of a first visit, in ${bytes.size} files`, total, 110)
  })
})

describe('the built files', () => {
  it('hold no inline script, no inline style, and nothing that makes code of text', () => {
    for (const page of ['index.html', 'login.html']) {
      const html = readFileSync(join(DIST, page), 'utf8')
      assert.equal(/<script(?![^>]*\bsrc=)[^>]*>/.test(html), false, `${page}: inline script`)
      assert.equal(/<style|\sstyle="|\son\w+="/.test(html), false, `${page}: inline style or handler`)
    }
    for (const file of all.filter((one) => one.endsWith('.js'))) {
      const code = readFileSync(join(DIST, file), 'utf8')
      assert.equal(/\beval\(|new Function\(|document\.write\(/.test(code), false, file)
    }
  })

  it('name no other host', () => {
    for (const file of [...all, 'index.html', 'login.html']) {
      const hosts = readFileSync(join(DIST, file), 'utf8').match(/https?:\/\/[\w.-]+/g) ?? []
      const isExample = (host) => file.includes('/sentences-') && /[/.]example\.org$|\/prometheus$/.test(host)
      const isWayToConsole = (host) => file.includes('/console-') && host === 'http://127.0.0.1'
      assert.deepEqual(hosts.filter((host) => !/^https?:\/\/(www\.w3\.org|localhost)$/.test(host) && !isExample(host) && !isWayToConsole(host)), [], file)
    }
  })
})
