mdash_add_feature(
    STORE alertvalues.cpp
    SERVICE alertbook.cpp alertevaluation.cpp alertgrouping.cpp alertkeeper.cpp alertoutcome.cpp alertprogress.cpp alertrecorder.cpp alertscheduler.cpp
        alertshards.cpp alerttemplate.cpp evaluationgraph.cpp evaluationmetrics.cpp evaluationrun.cpp preparedrule.cpp
            blindsources.cpp remotewrite.cpp sourcewatch.cpp trackedrule.cpp
    ROUTES evaluationfeature.cpp shardholders.cpp shardsroutes.cpp)
