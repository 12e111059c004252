// Units. `MDASH_RECORD=1` writes Grafana's output to tests/vectors/units.json, which the C++ and TypeScript tests check against.
import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { test } from 'node:test'
import { data } from './grafana.mjs'
import { queriesReturning, useNode } from './kit.mjs'
import { numbers, seededRandom, tableOfGrafana, tableOfNode } from './panels.mjs'

const { preview } = useNode()
const VECTORS = new URL('../vectors/units.json', import.meta.url)
const CUSTOM = [
  'suffix:jobs',
  'prefix:≈',
  'si:kWh',
  'si:µS',
  'si:m',
  'count:rows',
  'currency:zł',
  'bool:open/shut',
  'bool:set',
  'farenheit',
  'widgets',
]
const FINANCIAL = ['currency:financial:£', 'currency:financial:kr:suffix']
const DATES = ['time:dddd, Do MMMM YYYY kk:mm:ss.SS', 'time:GGGG-[W]WW-E gggg wo dd d Qo DDD']

/** The kind of space before AM depends on the ICU version of Node.js. */
const spaced = (text) => text.replaceAll('\u202f', ' ')

/** Intentional differences: see docs/reference/grafana-compatibility.md. */
function differsOnPurpose(unit, value) {
  if (Number.isNaN(value)) return true
  if (!Number.isFinite(value))
    return unit !== 'string' && !/^-?∞(?!undefined)/.test(data.formattedValueToString(data.getValueFormat(unit)(value)))
  if (/^(dateTime|time:)/.test(unit)) return value < 0 || value > 2.5e14 || /FromNow/.test(unit)
  if (/^(dt|clock)/.test(unit) && Math.abs(value) > 1e12) return true
  if (unit.startsWith('clock')) return value < 0
  return unit.startsWith('dtduration') && value !== 0 && Math.abs(value) < (unit === 'dtdurations' ? 0.001 : 1)
}

test('every unit writes numbers as Grafana does', async () => {
  const random = seededRandom(7)
  const edges = [0, 1, -1, 0.25, 1.5, 2.675, 59.99, 61, 999.5, 1024, 7200, 90_000, 604_800, 31_536_000, 1_704_067_199_999]
  const values = [...edges, ...[-7, -4, -2, 0, 2, 4, 5, 7, 9, 11, 13].map((power) => (random() - 0.2) * 10 ** power)]
  const units = [...data.getValueFormats().flatMap(({ submenu }) => submenu.map(({ value }) => value)), ...CUSTOM, ...FINANCIAL, ...DATES]
  const wrong = []
  for (const decimals of [undefined, 0, 2]) {
    const frames = [{ refId: 'A', fields: units.map((unit) => numbers(unit, values, { config: { unit, decimals } })) }]
    const shown = tableOfNode((await preview({ type: 'table', ...queriesReturning(frames) })).view)
    for (const [column, { name, texts }] of tableOfGrafana({}, frames).entries())
      for (const [row, text] of texts.entries())
        if (spaced(shown[column].texts[row]) !== spaced(text) && !differsOnPurpose(name, values[row]))
          wrong.push(`${values[row]} in ${name} with ${decimals} decimals: "${shown[column].texts[row]}", expected "${text}"`)
  }
  assert.deepEqual(wrong, [])
})

test('the shared vectors match the output of Grafana', () => {
  const vectors = JSON.parse(readFileSync(VECTORS, 'utf8'))
  const recorded = vectors.map((vector) => {
    const [unit, decimals, value] = vector
    if (unit === 'us' || differsOnPurpose(unit, Number(value))) return vector // "us" is ours, for µs
    const { prefix = '', text, suffix = '' } = data.getValueFormat(unit)(Number(value), decimals, undefined, 'utc')
    return spaced(prefix + text + suffix) === spaced(vector.slice(3).join('')) ? vector : [unit, decimals, value, prefix, text, suffix]
  })
  if (process.env.MDASH_RECORD) {
    const lines = readFileSync(VECTORS, 'utf8').split(/,?\n/).slice(1)
    const written = recorded.map((one, i) => (one === vectors[i] ? lines[i] : `[${one.map((part) => JSON.stringify(part)).join(', ')}]`))
    writeFileSync(VECTORS, `[\n${written.join(',\n')}\n]\n`)
  }
  assert.deepEqual(
    recorded.filter((one, i) => one !== vectors[i]),
    [],
  )
})
