// Kinds that place things on a plane: maps, graphs of nodes, canvases.
import { choice, colour, flag, list, numeric, onlyWhen, text, under, unit } from '../../../queries/form/setting'
import { msg } from '../../../ui/i18n'
import { objectAt, valueAt, type Json } from '../../json'
import { OF_FIELDS, ON, options, section, standard, type Section } from './standard'

export const GAZETTEER = choice('gazetteer', msg('option.places'), {
  'public/gazetteer/countries.json': msg('option.countries'),
  'public/gazetteer/usa-states.json': msg('option.statesOfUsa'),
})

export const LOCATION = [
  choice('mode', msg('option.location'), {
    auto: msg('option.auto'),
    coords: msg('option.coordinates'),
    geohash: msg('option.geohash'),
    lookup: msg('option.nameOfPlace'),
  }),
  ...onlyWhen(
    ['mode', 'coords'],
    [text('latitude', msg('option.latitude'), OF_FIELDS), text('longitude', msg('option.longitude'), OF_FIELDS)],
  ),
  text('geohash', msg('query.field'), { ...OF_FIELDS, when: ['mode', 'geohash'] }),
  ...onlyWhen(['mode', 'lookup'], [text('lookup', msg('query.field'), OF_FIELDS), GAZETTEER]),
]

const LAYER = [
  choice('type', msg('query.type'), { markers: msg('option.markers'), heatmap: msg('panelType.heatmap'), route: msg('option.route') }),
  text('name', msg('query.name')),
  ...under('location', LOCATION),
  ...under('config.style', [
    numeric('size.fixed', msg('option.size')),
    text('size.field', msg('option.sizeField'), OF_FIELDS),
    numeric('size.min', msg('query.min')),
    numeric('size.max', msg('query.max')),
    colour('color.fixed', msg('option.colour')),
    text('color.field', msg('option.colourField'), OF_FIELDS),
    numeric('opacity', msg('option.opacity'), { bounds: [0, 1] }),
    text('text.field', msg('option.textField'), OF_FIELDS),
  ]),
]

const ELEMENT = [
  choice('type', msg('query.type'), {
    'metric-value': msg('query.value'),
    text: msg('query.text'),
    rectangle: msg('option.rectangle'),
    ellipse: msg('option.ellipse'),
  }),
  text('config.text.fixed', msg('query.text')),
  text('config.text', msg('option.textField'), {
    ...OF_FIELDS,
    shape: {
      read: (stored) => valueAt(stored, 'field'),
      write: (field, stored) => ({ ...objectAt(stored), field, mode: field ? 'field' : 'fixed' }),
    },
  }),
  colour('background.color.fixed', msg('option.background')),
  text('background.color.field', msg('option.colourField'), OF_FIELDS),
  ...under('placement', [
    numeric('left', msg('option.left')),
    numeric('top', msg('option.top')),
    numeric('width', msg('option.width')),
    numeric('height', msg('option.height')),
  ]),
]
const elementAfter = ({ length }: Json[]): Json => ({
  type: 'metric-value',
  name: `element-${length + 1}`,
  background: { color: { fixed: 'blue' } },
  placement: { left: 20, top: 20 + length * 60, width: 160, height: 50 },
})

export const SCENES: Record<string, Section[]> = {
  geomap: [
    section(
      msg('option.map'),
      options(
        choice('view.id', msg('option.view'), {
          fit: msg('option.fitToData'),
          zero: msg('option.world'),
          coords: msg('option.coordinates'),
          europe: msg('option.europe'),
          africa: msg('option.africa'),
          'north-america': msg('option.northAmerica'),
          'south-america': msg('option.southAmerica'),
          'e-asia': msg('option.eastAsia'),
          's-asia': msg('option.southAsia'),
          oceania: msg('option.oceania'),
        }),
        ...onlyWhen(
          ['view.id', 'coords'],
          [
            numeric('view.lat', msg('option.latitude'), { bounds: [-90, 90] }),
            numeric('view.lon', msg('option.longitude'), { bounds: [-180, 180] }),
            numeric('view.zoom', msg('option.zoom'), { bounds: [0, 18] }),
          ],
        ),
        flag('controls.showZoom', msg('option.zoomButtons'), ON),
        list('layers', msg('option.layers'), LAYER, { add: [msg('option.addLayer'), () => ({ type: 'markers' })], order: 'manual' }),
      ),
    ),
    ...standard('thresholds'),
  ],
  nodeGraph: [
    section(
      msg('option.display'),
      options(
        choice('layoutAlgorithm', msg('option.layout'), { layered: msg('option.layers'), grid: msg('option.grid') }),
        unit('nodes.mainStatUnit', msg('option.unitOfNodes')),
        unit('edges.mainStatUnit', msg('option.unitOfEdges')),
      ),
    ),
  ],
  canvas: [
    section(
      msg('option.display'),
      options(list('root.elements', msg('option.elements'), ELEMENT, { add: [msg('option.addElement'), elementAfter], order: 'manual' })),
    ),
    ...standard('thresholds'),
  ],
}
