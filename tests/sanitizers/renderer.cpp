// Linked into the renderer that is built with the address sanitizer.
#include <sys/resource.h>

/// The renderer limits its address space to 2 GiB, but the sanitizer has reserved terabytes.
extern "C" int setrlimit(__rlimit_resource_t, const rlimit *) noexcept
{
    return 0;
}

/// The renderer inherits no environment. It exits after one image, so what the font libraries never free does not matter.
extern "C" const char *__asan_default_options() // NOLINT(bugprone-reserved-identifier): the sanitizer's name
{
    return "detect_leaks=0";
}
