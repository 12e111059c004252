mdash_add_feature(
    SERVICE ruleregistry.cpp alertevaluation.cpp alertgrouping.cpp shardcoordinator.cpp alertoutcome.cpp alertstateupdate.cpp alertrecorder.cpp
        alertscheduler.cpp alertshards.cpp sourcealerts.cpp evaluationcontext.cpp evaluationmetrics.cpp evaluationrun.cpp preparedrule.cpp
        evaluationqueue.cpp evaluators.cpp ownprogress.cpp rulenotices.cpp sourcerules.cpp originchange.cpp
        alertschedulerresults.cpp peerevaluation.cpp localrulestate.cpp transitionbacklog.cpp unrecordedmetrics.cpp
        grouporder.cpp nativehistogram.cpp serieswriter.cpp remotewrite.cpp rulestamps.cpp datasourcemonitor.cpp trackedrule.cpp
        definitioncheck.cpp sourcesettingscache.cpp statequeue.cpp statewriter.cpp trackedrulewrites.cpp trialalert.cpp
        missingrulescheck.cpp replicaoutcome.cpp replicaverdict.cpp alertschedulerreplicas.cpp handover.cpp replicamemory.cpp
        successors.cpp
    ROUTES evaluationfeature.cpp shardowners.cpp shardsroutes.cpp)
