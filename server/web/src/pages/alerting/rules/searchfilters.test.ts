import { expect, test } from 'vitest'
import { filtersOfSearch } from './searchfilters'

test.each([
  ['state:inactive disk rule:"is full"', { state: 'normal', query: 'disk is full' }],
  ['label:team=core label:page', { labels: 'team=core, page=~".+"' }],
  ['namespace:"core team" group:db contactPoint:mail', { folderUid: 'f', group: 'db', receiver: 'mail' }],
  ['state:firing health:error datasource:gone job:up:sum', { state: 'firing', query: 'health:error datasource:gone job:up:sum' }],
])('%s', (search, filters) => {
  expect(filtersOfSearch(search, { folders: [{ uid: 'f', name: 'Core team' }], sources: [] })).toEqual(filters)
})
