// The test program of a directory. "unit-base" runs all its classes, each in its own process, and "unit-base tst_json …" runs one. Further
// arguments are passed to Qt Test (see -help).
#include "support/testclass.h"

#include <cstdio>
#include <filesystem>
#include <map>
#include <string>
#include <string_view>

#include <sys/wait.h>
#include <unistd.h>

namespace mdash {

namespace {

std::map<std::string, TestClass::Run, std::less<>> &classes()
{
    static std::map<std::string, TestClass::Run, std::less<>> all;
    return all;
}

int runAll(int argc, char *argv[])
{
    std::string failed;
    for (const auto &[name, run] : classes()) {
        const pid_t child = fork();
        if (child == 0)
            return run(argc, argv);
        int status = -1;
        waitpid(child, &status, 0);
        if (status != 0)
            failed += ' ' + name;
    }
    if (failed.empty())
        return 0;
    std::fprintf(stderr, "Failed classes:%s\n", failed.c_str());
    return 1;
}

} // namespace

TestClass::TestClass(const char *file, Run run)
{
    classes().emplace(std::filesystem::path(file).stem(), run);
}

} // namespace mdash

int main(int argc, char *argv[])
{
    if (argc < 2 || !std::string_view(argv[1]).starts_with("tst_"))
        return mdash::runAll(argc, argv);
    const auto found = mdash::classes().find(std::string_view(argv[1]));
    if (found == mdash::classes().end()) {
        std::fprintf(stderr, "There is no %s here, but:\n", argv[1]);
        for (const auto &[name, run] : mdash::classes())
            std::fprintf(stderr, "  %s\n", name.c_str());
        return 2;
    }
    argv[1] = argv[0];
    return found->second(argc - 1, argv + 1);
}
