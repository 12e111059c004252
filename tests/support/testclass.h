#pragma once

#include <QTest>

namespace mdash {

/// A Qt Test class in the program of its folder, which testmain.cpp runs. Its name is that of its file, without ".cpp".
struct TestClass
{
    using Run = int (*)(int argc, char *argv[]);
    TestClass(const char *file, Run run);
};

} // namespace mdash

// Several test classes are one program: QTEST_GUILESS_MAIN and its kin, which end in this macro of Qt's, add a class to it instead
// of a main(). The build includes this header before each test.
#undef QTEST_MAIN_WRAPPER
#define QTEST_MAIN_WRAPPER(Class, ...)                                                                                                     \
    static int run##Class(int argc, char *argv[])                                                                                          \
    {                                                                                                                                      \
        __VA_ARGS__                                                                                                                        \
        Class object;                                                                                                                      \
        return QTest::qExec(&object, argc, argv);                                                                                          \
    }                                                                                                                                      \
    static const mdash::TestClass added##Class(__FILE__, run##Class);
