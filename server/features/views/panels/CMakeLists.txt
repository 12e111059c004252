mdash_add_feature(
    STORE sourcechoicesstore.cpp
    SERVICE annotations.cpp answers.cpp featuresources.cpp hiddennames.cpp modelcache.cpp panelfilters.cpp panelrun.cpp panelsservice.cpp queryplanner.cpp runsources.cpp seensources.cpp variablerun.cpp
            viewlines.cpp viewrequest.cpp viewrun.cpp viewsubject.cpp eventqueries.cpp sharedpanels.cpp storedannotations.cpp viewoutline.cpp
            rowlines.cpp runlinks.cpp sharedrange.cpp timecomparison.cpp viewcache.cpp viewrunhead.cpp
            paneldrawing.cpp queryexport.cpp rulecondition.cpp ruleproposal.cpp visibledata.cpp
    ROUTES panelsfeature.cpp panelsroutes.cpp viewresponses.cpp)
