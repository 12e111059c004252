foreach(part IN ITEMS states templates integrationtypes routing rules alerts files outbox integrations evaluation images delivery
                      editing history events backtest legacy import convert received metriccheck shadow simulation external)
    add_subdirectory(${part})
endforeach()
mdash_add_feature(ROUTES alertingfeature.cpp placeholderfeature.cpp alertingreferences.cpp)
