# The sanitizers cannot follow its fibers.
if(MDASH_SANITIZE OR MDASH_TEST_LABEL)
    return()
endif()
find_package(SQLite3 REQUIRED)
mdash_batches(sources mdash-simulator alertingfeatures.cpp databaseserver.cpp faults.cpp fibers.cpp main.cpp nodecopy.cpp oracle.cpp outlet.cpp
              simulatednode.cpp users.cpp world.cpp)
add_executable(mdash-simulator ${sources})
set_target_properties(mdash-simulator PROPERTIES UNITY_BUILD OFF)
add_dependencies(unit-tests mdash-simulator)
target_include_directories(mdash-simulator PRIVATE ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(mdash-simulator PRIVATE mdash_options mdash_outage SQLite::SQLite3)
target_precompile_headers(mdash-simulator REUSE_FROM mdash_base) # optimised, unlike other tests

function(mdash_simulate name)
    add_test(NAME simulator_${name} COMMAND mdash-simulator ${ARGN})
    set_tests_properties(simulator_${name} PROPERTIES TIMEOUT 900)
endfunction()

mdash_simulate(seeds --seed 1 --count 14)
mdash_simulate(repeats_exactly --seed 15 --twice)
mdash_simulate(takes_over_from_a_sender_with_an_older_copy --seed 1095)
mdash_simulate(polls_a_node_that_its_copy_does_not_list --seed 626)
mdash_simulate(waits_for_an_attempt_that_outlasts_the_fault --seed 672)
mdash_simulate(admits_no_users_after_it_was_frozen --seed 741)
mdash_simulate(stores_an_outage_again_after_lost_commits --seed 1909)
mdash_simulate(keeps_the_time_of_a_replayed_post --seed 1672)
# Each begins at a seed that needs the fix. The further seeds are for when a change shifts what happens.
mdash_simulate(needs_admission --without admission --faults empty,crash --seed 2 --count 30)
mdash_simulate(needs_table_probe --without table-probe --faults locked-table --deadline 90 --seed 5 --count 30)
mdash_simulate(needs_refresh --without refresh --faults relapse --deadline 90 --seed 16 --count 30)
mdash_simulate(needs_yielding --without yielding --faults down --deadline 90 --seed 11 --count 30)
mdash_simulate(needs_peer_results --without peer-results --faults source-unreachable --deadline 90 --seed 3 --count 30)
mdash_simulate(needs_callers --without callers --faults down,restart,join --seed 11 --count 30)
