apiVersion: dashboard.grafana.app/v2
kind: Dashboard
metadata: { name: fleet }
spec:
  title: Fleet
  variables:
    - { kind: CustomVariable, spec: { name: host, query: 'web-1,web-2,web-3', multi: true, includeAll: true } }
    - { kind: SwitchVariable, spec: { name: details, label: Details } }
  elements:
    load:
      kind: Panel
      spec:
        id: 1
        title: Load of $host
        vizConfig: { kind: VizConfig, group: timeseries }
        data: &walk
          kind: QueryGroup
          spec:
            queries:
              - kind: PanelQuery
                spec: { query: { kind: DataQuery, group: grafana-testdata-datasource, spec: { scenarioId: random_walk } } }
    errors:
      kind: Panel
      spec:
        id: 2
        title: Errors
        vizConfig: { kind: VizConfig, group: timeseries }
        data:
          kind: QueryGroup
          spec:
            queries:
              - kind: PanelQuery
                spec: { query: { kind: DataQuery, group: grafana-testdata-datasource, spec: { scenarioId: no_data_points } } }
    reads:
      kind: Panel
      spec:
        id: 3
        title: Reads of $disk
        vizConfig: { kind: VizConfig, group: timeseries }
        data: *walk
    writes:
      kind: Panel
      spec:
        id: 4
        title: Writes of $disk
        vizConfig: { kind: VizConfig, group: timeseries }
        data: *walk
    names:
      kind: Panel
      spec:
        id: 5
        title: Names
        vizConfig: { kind: VizConfig, group: table }
        data:
          kind: QueryGroup
          spec:
            queries:
              - kind: PanelQuery
                spec:
                  {
                    query:
                      {
                        kind: DataQuery,
                        group: grafana-testdata-datasource,
                        spec: { scenarioId: csv_content, csvContent: "=name,n\n=1+1,-5\n@host,2" },
                      },
                  }
  layout:
    kind: TabsLayout
    spec:
      tabs:
        - kind: TabsLayoutTab
          spec:
            title: Overview
            layout:
              kind: AutoGridLayout
              spec:
                fillScreen: true
                items:
                  - kind: AutoGridLayoutItem
                    spec:
                      element: { name: errors }
                      conditionalRendering: { spec: { items: [{ kind: ConditionalRenderingData, spec: { value: true } }] } }
                  - { kind: AutoGridLayoutItem, spec: { element: { name: load }, repeat: { mode: variable, value: host } } }
        - kind: TabsLayoutTab
          spec:
            title: Disks <b>
            variables: [{ kind: CustomVariable, spec: { name: disk, query: 'sda,sdb' } }]
            layout:
              kind: RowsLayout
              spec:
                rows:
                  - kind: RowsLayoutRow
                    spec:
                      title: Throughput
                      layout:
                        kind: TabsLayout
                        spec:
                          tabs:
                            - kind: TabsLayoutTab
                              spec:
                                title: Read
                                layout:
                                  {
                                    kind: GridLayout,
                                    spec: { items: [{ kind: GridLayoutItem, spec: { width: 24, height: 8, element: { name: reads } } }] },
                                  }
                            - kind: TabsLayoutTab
                              spec:
                                title: Write
                                layout:
                                  {
                                    kind: GridLayout,
                                    spec: { items: [{ kind: GridLayoutItem, spec: { width: 24, height: 8, element: { name: writes } } }] },
                                  }
        - kind: TabsLayoutTab
          spec:
            title: Raw
            conditionalRendering: { spec: { items: [{ kind: ConditionalRenderingVariable, spec: { variable: details, value: 'true' } }] } }
            layout:
              { kind: GridLayout, spec: { items: [{ kind: GridLayoutItem, spec: { width: 24, height: 8, element: { name: names } } }] } }
