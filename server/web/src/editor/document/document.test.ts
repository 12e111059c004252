import { describe, expect, it } from 'vitest'
import { objectAt, objectsAt, valueAt, withValue, type JsonObject } from '../json'
import {
  addPanel,
  addSection,
  dissolveSection,
  duplicatePanel,
  duplicateSection,
  movePanel,
  moveSection,
  copySharedPanels,
  removePanel,
  removeSection,
} from './arranging'
import { toDraft, toDashboardJson, panelOf, withPanel, type DashboardDraft } from './dashboarddraft'
import { changesBetween } from './changes'
import { gridItem, newItem, newLayout } from './layout'
import { panelLens, variableLens } from './lenses'
import { rebaseDashboard } from './rebase'
import { dependentPanels, withReferencesRenamed } from './references'
import { schemaProblems } from './schema'

type Edit = (draft: DashboardDraft) => DashboardDraft

const panel = (id: number, title: string, x: number, y: number): JsonObject => ({
  id,
  title,
  type: 'stat',
  gridPos: { x, y, w: 12, h: 4 },
  targets: [{ refId: 'A', expr: 'up' }],
})
const row = (id: number, title: string, y: number, panels: JsonObject[] = []): JsonObject => ({
  id,
  title,
  type: 'row',
  gridPos: { x: 0, y, w: 24, h: 1 },
  collapsed: panels.length > 0,
  panels,
})
const CLASSIC = {
  title: 'T',
  panels: [panel(2, 'b', 12, 0), panel(1, 'a', 0, 0), row(3, 'R', 4), panel(4, 'c', 0, 5), row(5, 'S', 9, [panel(6, 'd', 0, 70)])],
}
const grid = (at: number) => ['layout', 'spec', 'rows', at, 'spec', 'layout']
const edited = (edit: Edit, json: JsonObject = CLASSIC): JsonObject => toDashboardJson(edit(toDraft(json)), json)
const set =
  (name: string, path: string, value: string): Edit =>
  (draft) =>
    withPanel(draft, name, withValue(panelOf(draft, name), path, value))
const add =
  (title: string, at = 1): Edit =>
  (draft) =>
    addPanel(draft, grid(at), panel(0, title, 0, 0))
/** Formats panels as `title@x,y`, with the panels of a collapsed row in brackets. */
const describeLayout = (json: JsonObject): string =>
  objectsAt(json, 'panels')
    .map(
      (one) =>
        `${one['title']}@${valueAt(one, 'gridPos.x')},${valueAt(one, 'gridPos.y')}${one['collapsed'] ? `[${describeLayout(one)}]` : ''}`,
    )
    .join(' ')

describe('a classic dashboard', () => {
  it('changes only where it was edited', () => {
    expect(edited(set('panel-6', 'title', 'e'))).toEqual(withValue(CLASSIC, 'panels.4.panels.0.title', 'e'))
  })

  it.each<[string, Edit, string]>([
    ['takes a new panel beside the last', add('n'), 'b@12,0 a@0,0 R@0,4 c@0,5 n@12,5 S@0,9[d@0,10]'],
    [
      'pushes down what a panel is put on',
      (draft) => movePanel(draft, 'panel-1', grid(0), { x: 12, y: 0, w: 12, h: 4 }),
      'a@12,0 b@12,4 R@0,8 c@0,9 S@0,13[d@0,14]',
    ],
    ['takes a panel into a closed row', (draft) => movePanel(draft, 'panel-4', grid(2)), 'b@12,0 a@0,0 R@0,4 S@0,5[d@0,6 c@12,6]'],
    [
      'puts a duplicate below where there is no room beside',
      (draft) => duplicatePanel(draft, 'panel-1'),
      'a@0,0 b@12,0 a@0,4 R@0,8 c@0,9 S@0,13[d@0,14]',
    ],
    ['moves a row with its panels', (draft) => moveSection(draft, ['layout'], 2, 1), 'b@12,0 a@0,0 S@0,4[d@0,5] R@0,5 c@0,6'],
    ['keeps the panels of a dissolved row', (draft) => dissolveSection(draft, ['layout'], 2), 'b@12,0 a@0,0 R@0,4 c@0,5 d@0,9'],
    ['duplicates a row', (draft) => duplicateSection(draft, ['layout'], 1, 'Q'), 'b@12,0 a@0,0 R@0,4 c@0,5 Q@0,9 c@0,10 S@0,14[d@0,15]'],
  ])('%s', (_, edit, expected) => {
    expect(describeLayout(edited(edit))).toBe(expected)
    expect(schemaProblems(edited(edit))).toEqual([])
  })

  it('renames the references to a variable, but not those to a longer name', () => {
    const json = edited((draft) =>
      withReferencesRenamed(set('panel-6', 'title', '$job ${job:csv} [[job]] $jobs')(draft), undefined, 'job', 'app'),
    )
    expect(valueAt(json, 'panels.4.panels.0.title')).toBe('$app ${app:csv} [[app]] $jobs')
  })

  it('is compared by panel', () => {
    expect(changesBetween(CLASSIC, edited(set('panel-4', 'targets.0.expr', 'down')))).toMatchObject([
      { title: 'c', verb: 'changed', differences: [{ path: 'targets › A › expr', before: 'up', after: 'down' }] },
    ])
  })
})

describe('a schema v2 dashboard', () => {
  const QUERY = 'spec.data.spec.queries.0.spec.query'
  const element = withValue(withValue(panelLens.write(panel(1, 'a', 0, 0)), `${QUERY}.labels`, { later: 'yes' }), 'spec.links', null)
  const V2 = {
    title: 'T',
    elements: { cpu: element },
    layout: newLayout('GridLayout', [gridItem(newItem('cpu'), { x: 0, y: 0, w: 12, h: 4 })]),
  }

  it('keeps fields that the classic schema cannot represent', () => {
    expect(edited(set('cpu', 'targets.0.expr', 'down'), V2)).toEqual(withValue(V2, `elements.cpu.${QUERY}.spec.expr`, 'down'))
  })

  it("stores a panel's repeat options in the layout", () => {
    expect(edited(set('cpu', 'repeat', 'job'), V2)).toEqual(
      withValue(V2, 'layout.spec.items.0.spec.repeat', { mode: 'variable', value: 'job' }),
    )
  })

  it('copies a panel that appears in a second position', () => {
    const once = edited(copySharedPanels, { ...V2, layout: newLayout('AutoGridLayout', [newItem('cpu'), newItem('cpu')]) })
    expect(once['layout']).toEqual(newLayout('AutoGridLayout', [newItem('cpu'), newItem('panel-2')]))
    expect(once['elements']).toEqual({ cpu: element, 'panel-2': withValue(element, 'spec.id', 2) })
  })

  it('writes variables in the v2 format', () => {
    const classic = {
      type: 'query',
      name: 'job',
      hide: 2,
      sort: 3,
      query: 'label_values(job)',
      datasource: { type: 'prometheus', uid: 'p' },
    }
    const written = variableLens.write(classic)
    expect(written).toMatchObject({
      kind: 'QueryVariable',
      spec: { hide: 'hideVariable', sort: 'numericalAsc', query: { group: 'prometheus', datasource: { name: 'p' } } },
    })
    expect(variableLens.read({ ...written })).toEqual(classic)
  })

  it('is invalid if its layout references a missing panel', () => {
    expect(schemaProblems({ ...V2, elements: {} })).toEqual(['elements.cpu is missing: expected the panel that the layout refers to.'])
  })

  it("merges a new tab with another user's new panel, whichever layout is chosen", () => {
    const mine = edited((draft) => addSection(draft, ['layout'], 'TabsLayout', String), V2)
    const theirs = edited((draft) => addPanel(draft, ['layout'], panel(0, 'n', 0, 0)), V2)
    expect(
      objectsAt(
        rebaseDashboard(V2, mine, theirs, (conflict) => conflict.mine),
        'layout.spec.tabs.0.spec.layout.spec.items',
      ),
    ).toHaveLength(2)
  })
})

describe('concurrent changes by two users', () => {
  const newRow =
    (title: string): Edit =>
    (draft) =>
      addSection(draft, ['layout'], 'RowsLayout', () => title)

  it.each<[string, Edit, Edit, string, string[]]>([
    ['two new panels of one id both stay', add('m'), add('t'), 'b@12,0 a@0,0 R@0,4 c@0,5 t@12,5 m@12,9 S@0,13[d@0,14]', []],
    ['the same new panel comes once', add('n'), add('n'), 'b@12,0 a@0,0 R@0,4 c@0,5 n@12,5 S@0,9[d@0,10]', []],
    ['two new rows both stay', newRow('M'), newRow('N'), 'b@12,0 a@0,0 R@0,4 c@0,5 S@0,9[d@0,70] N@0,10 M@0,11', []],
    [
      'a panel is renamed and moved',
      set('panel-4', 'title', 'm'),
      (draft) => movePanel(draft, 'panel-4', grid(2)),
      'b@12,0 a@0,0 R@0,4 S@0,5[d@0,6 m@12,6]',
      [],
    ],
    [
      'two titles are a conflict',
      set('panel-4', 'title', 'm'),
      set('panel-4', 'title', 't'),
      'b@12,0 a@0,0 R@0,4 m@0,5 S@0,9[d@0,70]',
      ['elements.panel-4.title'],
    ],
    [
      'a removed panel that is kept returns to its row',
      set('panel-4', 'title', 'm'),
      (draft) => removePanel(draft, 'panel-4'),
      'b@12,0 a@0,0 R@0,4 m@0,5 S@0,9[d@0,10]',
      ['elements.panel-4'],
    ],
    [
      'a new panel outlives its row',
      (draft) => removeSection(draft, ['layout'], 2),
      add('t', 2),
      'a@0,0 b@12,0 t@0,4 R@0,8 c@0,9',
      ['layout.spec.rows.5'],
    ],
  ])('%s', (_, mine, theirs, expected, conflicts) => {
    const conflictPaths: string[] = []
    const both = rebaseDashboard(
      CLASSIC,
      edited(mine),
      edited(theirs),
      (conflict) => (conflictPaths.push(conflict.path.join('.')), conflict.mine),
    )
    expect([describeLayout(both), conflictPaths, schemaProblems(both)]).toEqual([expected, conflicts, []])
  })
})

describe('a merge', () => {
  it('updates references to a new panel when its id changes', () => {
    const using = (panelId: number): JsonObject => ({ annotations: { list: [{ name: 'n', filter: { ids: [1, panelId] } }] } })
    const mine = withValue({ ...edited(add('m')), ...using(7) }, 'panels.0.targets.0.panelId', 7)
    const both = rebaseDashboard(CLASSIC, mine, edited(add('t')), () => null)
    expect(both).toMatchObject(using(8))
    expect([panelOf(toDraft(both), 'panel-8')['title'], dependentPanels(toDraft(both), ['panel-8'])]).toEqual(['m', ['panel-2']])
  })

  it('keeps the variables and tags of both sides', () => {
    const [base, mine, theirs] = [['a'], ['a', 'm'], ['t', 'a']].map((tags) => ({
      tags,
      templating: { list: tags.map((name) => ({ name })) },
    }))
    expect(rebaseDashboard(objectAt(base), objectAt(mine), objectAt(theirs), () => null)).toEqual({
      tags: ['t', 'a', 'm'],
      templating: { list: [{ name: 't' }, { name: 'a' }, { name: 'm' }] },
    })
  })
})
