mdash_add_tests(LINKS mdash_posix)
