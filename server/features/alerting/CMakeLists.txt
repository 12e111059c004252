foreach(part IN ITEMS states templates routing rules alerts files outbox integrations evaluation pictures delivery
                      editing history news rehearsal legacy import received trial)
    add_subdirectory(${part})
endforeach()
mdash_add_feature(ROUTES alertingfeature.cpp)
