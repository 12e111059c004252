// For LD_PRELOAD: resolves every host name that ends in ".test" to 127.0.0.1. The console treats such a host as another machine, while the
// traffic stays on loopback and the test needs no privileges.
#include <dlfcn.h>

#include <string_view>

struct addrinfo;

extern "C" [[gnu::visibility("default")]] int getaddrinfo(const char *host, const char *service, const addrinfo *hints, addrinfo **result)
{
    static const auto resolve = reinterpret_cast<decltype(&getaddrinfo)>(dlsym(RTLD_NEXT, "getaddrinfo"));
    return resolve(host && std::string_view(host).ends_with(".test") ? "127.0.0.1" : host, service, hints, result);
}
