mdash_add_feature(
    SERVICE alertbook.cpp alertevaluation.cpp alertgrouping.cpp alertkeeper.cpp alertoutcome.cpp alertprogress.cpp alertrecorder.cpp
        alertscheduler.cpp alertshards.cpp blindsources.cpp evaluationgraph.cpp evaluationmetrics.cpp evaluationrun.cpp preparedrule.cpp
        remotewrite.cpp sourcewatch.cpp trackedrule.cpp
    ROUTES evaluationfeature.cpp shardholders.cpp shardsroutes.cpp)
