// Linked into the node that is built with the thread sanitizer. To match a report against the suppressions, the sanitizer stops all threads
// and looks up function names. The first lookup takes over a second of processor time, so a serving node would fail its health checks.
#include <sanitizer/common_interface_defs.h>

#include <array>
#include <string_view>

namespace {

[[gnu::constructor]] void loadSymbolsBeforeServing(int count, char **arguments)
{
    for (int index = 1; index < count; ++index) {
        if (std::string_view(arguments[index]) == "serve") {
            std::array<char, 256> name{};
            __sanitizer_symbolize_pc(reinterpret_cast<void *>(&loadSymbolsBeforeServing), "%f", name.data(), name.size());
        }
    }
}

} // namespace
