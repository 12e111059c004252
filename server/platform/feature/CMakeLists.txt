# The building blocks of features.
find_package(prometheus-cpp REQUIRED COMPONENTS core)
execute_process(COMMAND git rev-parse --short HEAD WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
                OUTPUT_VARIABLE MDASH_COMMIT OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET RESULT_VARIABLE failed)
if(failed)
    set(MDASH_COMMIT unknown)
endif()
configure_file(buildinfo.cpp.in buildinfo.cpp @ONLY)
mdash_add_library(mdash_feature SOURCES ${CMAKE_CURRENT_BINARY_DIR}/buildinfo.cpp recentlog.cpp
    LINKS mdash_config mdash_net mdash_work mdash_storage mdash_cluster prometheus-cpp::core)
