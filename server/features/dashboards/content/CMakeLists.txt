# Rows of folders and dashboards, and what a node keeps of them in memory.
mdash_add_feature(
    STORE changelogstore.cpp contentrows.cpp contentstore.cpp dashboardsstore.cpp foldersstore.cpp orgcontent.cpp slug.cpp titletext.cpp
        trashstore.cpp
    SERVICE contentcatalogue.cpp ROUTES contentreferences.cpp)
