# The sanitizers cannot follow its fibers.
if(MDASH_SANITIZE OR MDASH_TEST_LABEL)
    return()
endif()
find_package(PkgConfig REQUIRED)
pkg_check_modules(sqlite3 REQUIRED IMPORTED_TARGET sqlite3)
mdash_batches(sources mdash-simulator alertingfeatures.cpp databaseserver.cpp duplicates.cpp faults.cpp fibers.cpp knowledge.cpp main.cpp
              nodecopy.cpp oracle.cpp outcome.cpp outlet.cpp paging.cpp randomschedule.cpp rowfaults.cpp schedule.cpp simulatednode.cpp
              replicapair.cpp team.cpp teamcheck.cpp users.cpp world.cpp)
add_executable(mdash-simulator ${sources})
set_target_properties(mdash-simulator PROPERTIES UNITY_BUILD OFF)
add_dependencies(unit-tests mdash-simulator)
target_include_directories(mdash-simulator PRIVATE ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(mdash-simulator PRIVATE mdash_options mdash_maintenance mdash_outage PkgConfig::sqlite3)
set_source_files_properties(${sources} PROPERTIES COMPILE_DEFINITIONS SQLITE_ENABLE_PREUPDATE_HOOK)
target_precompile_headers(mdash-simulator REUSE_FROM mdash_base) # optimised, unlike other tests

function(mdash_simulate name)
    add_test(NAME simulator_${name} COMMAND mdash-simulator ${ARGN})
    set_tests_properties(simulator_${name} PROPERTIES TIMEOUT 900)
endfunction()

mdash_simulate(repeats_exactly --seed 15 --twice)
file(GLOB schedules CONFIGURE_DEPENDS schedules/*.txt)
foreach(schedule ${schedules})
    cmake_path(GET schedule STEM name)
    mdash_simulate(${name} ${schedule})
endforeach()

mdash_simulate(seeds --seed 1 --count 14)
mdash_simulate(team_seeds --team --seed 1 --count 4)
set_tests_properties(simulator_seeds PROPERTIES LABELS repetition) # only "tests/run.sh --all" runs it
