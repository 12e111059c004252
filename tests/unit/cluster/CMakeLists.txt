foreach(name IN ITEMS eventbus messagerelay repeatingthread)
    mdash_add_test(tst_${name} LINKS mdash_cluster mdash_test_database Qt6::Network TIMEOUT 300 LABELS concurrent)
endforeach()
mdash_add_tests(LINKS mdash_cluster mdash_test_database TIMEOUT 300)
