// Where the build finds what all programs share.
import { join } from 'node:path'

const root = (path) => join(import.meta.dirname, '../../..', path)
export const TOKENS_FILE = root('resources/data/tokens.json')
export const ICONS_FILE = root('resources/data/icons/icons.json')
export const TRANSLATIONS = root('translations')
export const UNITS_FILE = root('resources/data/units.json')
