declare module 'virtual:tokens' {
  export const series: { count: number; dash: string[]; marker: string[] }
  export const named: string[]
  /** Names without dashes in front: `series-1`, `heat-3`, `named-red-text` */
  export const colours: Record<'light' | 'dark' | 'contrast', Record<string, string>>
  /** `named-red`: the same in every theme */
  export const fills: Record<string, string>
  export const states: string[]
  export const stateAlias: Record<string, string>
}
declare module 'virtual:locales' {
  const loaders: Record<string, () => Promise<{ default: import('./ui/i18n').Catalogue }>>
  export default loaders
}
declare module 'virtual:unit-names' {
  const units: [id: string, name: string, group: string][]
  export default units
}
