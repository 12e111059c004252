// Options of the geomap, node graph and canvas panels.
import { choice, colour, flag, list, numeric, onlyWhen, text, under, unit, type Setting } from '../../../queries/form/setting'
import { msg, type PlainId } from '../../../ui/i18n'
import { objectAt, valueAt, type Json } from '../../json'
import { unsupported, type Declaration } from './declaration'
import { custom, ON, options, queryFilter, section, standard, SUGGEST_FIELDS } from './standard'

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
    [text('latitude', msg('option.latitude'), SUGGEST_FIELDS), text('longitude', msg('option.longitude'), SUGGEST_FIELDS)],
  ),
  text('geohash', msg('query.field'), { ...SUGGEST_FIELDS, when: ['mode', 'geohash'] }),
  ...onlyWhen(['mode', 'lookup'], [text('lookup', msg('query.field'), SUGGEST_FIELDS), GAZETTEER]),
]

const textField = (path: string): Setting =>
  text(path, msg('option.textField'), {
    ...SUGGEST_FIELDS,
    shape: {
      read: (stored) => valueAt(stored, 'field'),
      write: (field, stored) => ({ ...objectAt(stored), field, mode: field ? 'field' : 'fixed' }),
    },
  })

const LAYER = [
  choice(
    '',
    msg('query.type'),
    { markers: msg('option.markers'), heatmap: msg('panelType.heatmap'), route: msg('option.route') },
    {
      // The structure of `config` depends on the layer type.
      shape: { read: (layer) => valueAt(layer, 'type'), write: (type, layer) => ({ ...objectAt(layer), type, config: undefined }) },
    },
  ),
  text('name', msg('query.name'), { notInImages: true }),
  ...under('location', LOCATION),
  queryFilter('filterData'),
  colour('config.style.color.fixed', msg('option.colour'), { when: ['type', 'markers', 'route', undefined] }),
  ...onlyWhen(
    ['type', 'markers', undefined],
    under('config.style', [
      text('color.field', msg('option.colourField'), SUGGEST_FIELDS),
      choice(
        'symbol.fixed',
        msg('option.pointShape'),
        {
          'img/icons/marker/circle.svg': msg('option.circle'),
          'img/icons/marker/square.svg': msg('option.square'),
          'img/icons/marker/triangle.svg': msg('option.triangle'),
          'img/icons/marker/star.svg': msg('option.star'),
          'img/icons/marker/cross.svg': msg('option.cross'),
        },
        { notInImages: true },
      ),
      numeric('size.fixed', msg('option.size'), { defaultValue: 5 }),
      text('size.field', msg('option.sizeField'), SUGGEST_FIELDS),
      numeric('size.min', msg('option.leastSize'), { defaultValue: 2 }),
      numeric('size.max', msg('option.greatestSize'), { defaultValue: 15 }),
      numeric('opacity', msg('option.opacity'), { defaultValue: 0.4, bounds: [0, 1] }),
      textField('text'),
    ]),
  ),
  ...onlyWhen(
    ['type', 'heatmap'],
    [
      text('config.weight.field', msg('option.weightField'), SUGGEST_FIELDS),
      numeric('config.radius', msg('option.radius'), { defaultValue: 5 }),
    ],
  ),
  numeric('config.style.lineWidth', msg('option.lineWidth'), { defaultValue: 2, bounds: [1, 20], when: ['type', 'route'] }),
  flag('config.showLegend', msg('option.showLegend'), ON),
  flag('tooltip', msg('option.tooltip'), { ...ON, notInImages: true }),
]

/** From -1 at the left or bottom edge of an element to 1 at the opposite one. */
const anchor = (path: string, label: PlainId): Setting => numeric(path, label, { defaultValue: 0, bounds: [-1, 1], step: 0.25 })
const CONSTRAINTS = { center: msg('option.centre'), scale: msg('option.scale') }

const CONNECTION = [
  choice('targetName', msg('option.to'), [], { topic: 'elements' }),
  choice('direction', msg('option.arrow'), {
    forward: msg('option.forward'),
    reverse: msg('option.reverse'),
    both: msg('query.both'),
    none: msg('query.none'),
  }),
  colour('color.fixed', msg('option.colour')),
  text('color.field', msg('option.colourField'), SUGGEST_FIELDS),
  numeric('size.fixed', msg('option.lineWidth'), { defaultValue: 2, bounds: [1, 50] }),
  text('size.field', msg('option.sizeField'), SUGGEST_FIELDS),
  numeric('size.min', msg('option.leastSize'), { defaultValue: 1 }),
  numeric('size.max', msg('option.greatestSize'), { defaultValue: 10 }),
  anchor('source.x', msg('option.startX')),
  anchor('source.y', msg('option.startY')),
  anchor('target.x', msg('option.endX')),
  anchor('target.y', msg('option.endY')),
  list(
    'vertices',
    msg('option.bends'),
    [numeric('x', msg('option.horizontal'), { help: msg('help.bend') }), numeric('y', msg('option.vertical'))],
    { add: [msg('option.addBend'), () => ({ x: 0, y: 1 })] },
  ),
]

const ELEMENT = [
  choice('type', msg('query.type'), {
    'metric-value': msg('query.value'),
    text: msg('query.text'),
    rectangle: msg('option.rectangle'),
    ellipse: msg('option.ellipse'),
    triangle: msg('option.triangle'),
    parallelogram: msg('option.parallelogram'),
    cloud: msg('option.cloud'),
    server: msg('option.server'),
  }),
  text('name', msg('query.name')),
  text('config.text.fixed', msg('query.text')),
  textField('config.text'),
  colour('config.color.fixed', msg('option.textColour')),
  numeric('config.size', msg('option.textSize'), { bounds: [1, 500] }),
  choice('config.align', msg('option.alignment'), { center: msg('option.centre'), left: msg('option.left'), right: msg('option.right') }),
  choice('config.valign', msg('option.verticalAlignment'), {
    middle: msg('option.centre'),
    top: msg('option.top'),
    bottom: msg('option.bottom'),
  }),
  colour('border.color.fixed', msg('option.borderColour')),
  text('border.color.field', msg('option.borderColourField'), SUGGEST_FIELDS),
  numeric('border.radius', msg('option.radius'), { defaultValue: 0, bounds: [0, 500] }),
  numeric('border.width', msg('option.borderWidth'), { defaultValue: 0, bounds: [0, 100] }),
  colour('background.color.fixed', msg('option.background')),
  text('background.color.field', msg('option.colourField'), SUGGEST_FIELDS),
  choice('constraint.horizontal', msg('option.horizontalConstraint'), {
    left: msg('option.left'),
    right: msg('option.right'),
    leftright: msg('query.both'),
    ...CONSTRAINTS,
  }),
  choice('constraint.vertical', msg('option.verticalConstraint'), {
    top: msg('option.top'),
    bottom: msg('option.bottom'),
    topbottom: msg('query.both'),
    ...CONSTRAINTS,
  }),
  numeric('placement.right', msg('option.right'), { when: ['constraint.horizontal', 'right', 'leftright', 'scale'] }),
  numeric('placement.bottom', msg('option.bottom'), { when: ['constraint.vertical', 'bottom', 'topbottom', 'scale'] }),
  ...under('placement', [
    numeric('left', msg('option.left')),
    numeric('top', msg('option.top')),
    numeric('width', msg('option.width')),
    numeric('height', msg('option.height')),
    numeric('rotation', msg('option.rotation'), { defaultValue: 0, bounds: [-360, 360] }),
  ]),
  list('connections', msg('option.connections'), CONNECTION, {
    add: [msg('option.addConnection'), () => ({ source: { x: 0, y: -1 }, target: { x: 0, y: 1 }, path: 'straight' })],
  }),
]
const elementAfter = ({ length }: Json[]): Json => ({
  type: 'metric-value',
  name: `element-${length + 1}`,
  background: { color: { fixed: 'blue' } },
  placement: { left: 20, top: 20 + length * 80, width: 160, height: 50 },
})

export const SCENES: Record<string, Declaration> = {
  geomap: [
    section(
      msg('option.map'),
      options(
        choice(
          'view.id',
          msg('option.view'),
          {
            fit: msg('option.fitToData'),
            zero: msg('option.world'),
            coords: msg('option.coordinates'),
            europe: msg('option.europe'),
            africa: msg('option.africa'),
            'north-america': msg('option.northAmerica'),
            'south-america': msg('option.southAmerica'),
            'e-asia': msg('option.eastAsia'),
            's-asia': msg('option.southAsia'),
            'west-asia': msg('option.westAsia'),
            'se-asia': msg('option.southEastAsia'),
            australia: msg('option.australia'),
            oceania: msg('option.oceania'),
          },
          { otherValues: '*', help: msg('optionHelp.viewId') },
        ),
        ...onlyWhen(
          ['view.id', 'coords'],
          [
            numeric('view.lat', msg('option.latitude'), { bounds: [-90, 90], help: msg('optionHelp.viewLat') }),
            numeric('view.lon', msg('option.longitude'), { bounds: [-180, 180], help: msg('optionHelp.viewLat') }),
            numeric('view.zoom', msg('option.zoom'), { bounds: [0, 18], help: msg('optionHelp.viewZoom') }),
          ],
        ),
        flag('controls.showZoom', msg('option.zoomButtons'), { notInImages: true, ...ON, help: msg('optionHelp.controlsShowZoom') }),
        list('layers', msg('option.layers'), LAYER, {
          add: [msg('option.addLayer'), () => ({ type: 'markers' })],
          order: 'manual',
          help: msg('optionHelp.layers'),
        }),
      ),
    ),
    section(
      msg('option.tooltip'),
      options(
        choice(
          'tooltip.mode',
          msg('option.tooltipMode'),
          { details: msg('option.always'), none: msg('option.never') },
          { notInImages: true, help: msg('optionHelp.tooltipMode') },
        ),
      ),
      custom(flag('hideFrom.tooltip', msg('option.hideInTooltip'), { notInImages: true, help: msg('optionHelp.hideFromViz') })),
    ),
    ...standard('thresholds', 'fieldMinMax'),
    unsupported('basemap.', 'type=default config filterData noRepeat=false location opacity=1 tooltip=true'),
    unsupported('controls.', 'mouseWheelZoom=true showAttribution=true showDebug=false showMeasure=false showScale=false'),
    unsupported('layers.*.', 'filterData.scope=series noRepeat=false location.wkt opacity=1'),
    unsupported(
      'view.',
      'allLayers=true dashboardVariable=false dashboardVariableName lastOnly=false layer maxZoom minZoom',
      'noRepeat=false padding shared=false',
    ),
    unsupported('custom.', 'hideFrom.legend=false hideFrom.viz=false'),
  ],
  traces: [],
  nodeGraph: [
    section(
      msg('option.display'),
      options(
        choice(
          'layoutAlgorithm',
          msg('option.layout'),
          { layered: msg('option.layers'), grid: msg('option.grid') },
          { unsupportedValues: 'force', help: msg('optionHelp.layoutAlgorithm') },
        ),
        unit('nodes.mainStatUnit', msg('option.unitOfNodes'), { help: msg('optionHelp.nodesMainStatUnit') }),
        unit('nodes.secondaryStatUnit', msg('option.secondUnitOfNodes'), { help: msg('optionHelp.nodesSecondaryStatUnit') }),
        unit('edges.mainStatUnit', msg('option.unitOfEdges'), { help: msg('optionHelp.nodesMainStatUnit') }),
        unit('edges.secondaryStatUnit', msg('option.secondUnitOfEdges'), {
          notInImages: true,
          help: msg('optionHelp.nodesSecondaryStatUnit'),
        }),
        list('nodes.arcs', msg('option.arcs'), [text('field', msg('query.field'), SUGGEST_FIELDS), colour('color', msg('option.colour'))], {
          add: [msg('query.addField'), () => ({ color: 'green' })],
          help: msg('optionHelp.nodesArcs'),
        }),
      ),
    ),
    unsupported('', 'zoomMode=cooperative'),
  ],
  canvas: [
    section(
      msg('option.display'),
      options(
        list('root.elements', msg('option.elements'), ELEMENT, {
          add: [msg('option.addElement'), elementAfter],
          order: 'manual',
          help: msg('optionHelp.layers'),
        }),
      ),
    ),
    ...standard('thresholds'),
    unsupported('tooltip.', 'mode=single disableForOneClick=false'),
    unsupported('root.elements.*.background.', 'image.field image.mode=fixed size=original'),
    unsupported('root.elements.*.connections.*.', 'direction.mode=fixed direction.field size.mode=linear'),
  ],
}
