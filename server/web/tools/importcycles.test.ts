// @vitest-environment node
import { readdirSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { expect, test } from 'vitest'

type ImportGraph = Map<string, string[]>

const SOURCES = join(import.meta.dirname, '../src')
/** Matches static, type-only, side-effect and lazy imports, and re-exports. */
const RELATIVE_IMPORT = /\b(?:from|import)\s*\(?\s*'(\.\.?\/[^']+)'/g

function importGraph(sources: Map<string, string>): ImportGraph {
  const importsOf = (file: string, source: string): string[] =>
    [...source.matchAll(RELATIVE_IMPORT)]
      .map(([, specifier = '']) => posix.join(posix.dirname(file), specifier))
      .flatMap((path) => [path, `${path}.ts`, `${path}.tsx`, `${path}/index.ts`, `${path}/index.tsx`])
      .filter((path) => sources.has(path))
  return new Map([...sources].map(([file, source]) => [file, importsOf(file, source)]))
}

function findCycles(graph: ImportGraph): string[] {
  const cycles: string[] = []
  const visited = new Set<string>()
  const visit = (file: string, path: string[]): void => {
    if (path.includes(file)) cycles.push([...path.slice(path.indexOf(file)), file].join(' → '))
    if (visited.has(file)) return
    visited.add(file)
    for (const imported of graph.get(file) ?? []) visit(imported, [...path, file])
  }
  for (const file of graph.keys()) visit(file, [])
  return cycles
}

test('a cycle through static, type-only and lazy imports is reported with its path', () => {
  const sources = new Map([
    ['main.ts', "import './a'"],
    ['a.ts', "import {\n  b,\n} from './ui/b'"],
    ['ui/b.tsx', "export const b = () => import('./c')"],
    ['ui/c.ts', "import type { A } from '../a'"],
  ])
  expect(findCycles(importGraph(sources))).toEqual(['a.ts → ui/b.tsx → ui/c.ts → a.ts'])
})

test('src has no import cycles', () => {
  const files = readdirSync(SOURCES, { recursive: true, encoding: 'utf8' }).filter((file) => /\.tsx?$/.test(file))
  const graph = importGraph(new Map(files.map((file) => [file, readFileSync(join(SOURCES, file), 'utf8')])))
  expect(graph.get('app/main.tsx')).toContain('app/app.tsx')
  expect(findCycles(graph)).toEqual([])
})
