import type { Frame } from '../../api/queries'
import type { Suggest } from '../../queries/form/suggestions'
import { fieldName } from '../../queries/frameviews'
import type { DataNames } from './options/transformations'

const distinct = (names: string[]): string[] => [...new Set(names)].filter(Boolean)

export function namesIn(frames: Frame[] = []): DataNames {
  const fields = frames.flatMap((frame) => frame.schema.fields)
  return {
    fields: distinct(fields.map(fieldName)),
    labels: distinct(fields.flatMap((field) => Object.keys(field.labels ?? {}))),
    queries: distinct(frames.map((frame) => frame.schema.refId ?? '')),
  }
}

export const suggestFromNames =
  (names: Record<string, string[]>): Suggest =>
  (topic) =>
    names[topic] ?? []
