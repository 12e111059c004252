#pragma once

#include "support/timelimits.h"

namespace mdash {

/// A Qt Test class in the test program of its directory, run by testmain.cpp. It is named after its file, without ".cpp".
struct TestClass
{
    using Run = int (*)(int argc, char *argv[]);
    TestClass(const char *file, Run run);
};

} // namespace mdash

// Several test classes share one program. QTEST_GUILESS_MAIN and the related macros expand to this Qt macro, which is redefined to register
// a class instead of defining main(). The build includes this header before each test.
#undef QTEST_MAIN_WRAPPER
#define QTEST_MAIN_WRAPPER(Class, ...)                                                                                                     \
    static int run##Class(int argc, char *argv[])                                                                                          \
    {                                                                                                                                      \
        __VA_ARGS__                                                                                                                        \
        Class object;                                                                                                                      \
        return QTest::qExec(&object, argc, argv);                                                                                          \
    }                                                                                                                                      \
    static const mdash::TestClass added##Class(__FILE__, run##Class);
