mdash_add_feature(STORE snapshotsstore.cpp SERVICE snapshotdata.cpp snapshotrecorder.cpp snapshotsservice.cpp ROUTES snapshotsroutes.cpp
        snapshotreferences.cpp)
