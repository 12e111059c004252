/** How to call a template group from a contact point: by the names that it defines or, if there are none, by its own name. */
export function templateCalls(name: string, text: string): string[] {
  const defined = [...text.matchAll(/\{\{-?\s*define\s+["`]([^"`]+)/g)].map(([, one]) => one)
  return (defined.length > 0 ? defined : [name]).map((one) => `{{ template ${JSON.stringify(one)} . }}`)
}
