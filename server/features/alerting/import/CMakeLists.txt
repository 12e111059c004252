mdash_add_feature(
    SERVICE alertimportservice.cpp alertmanagerfile.cpp alertmanagerreceivers.cpp alertorigin.cpp grafanafile.cpp importedalerting.cpp
        importfiles.cpp inhibitionmerge.cpp notificationsmerge.cpp prometheusfile.cpp rulesmerge.cpp
    ROUTES alertimportroutes.cpp)
