mdash_add_test(tst_computepool LINKS mdash_work LABELS concurrent)
mdash_add_tests(LINKS mdash_work mdash_allocation)
