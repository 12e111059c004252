#pragma once

#include "base/secret.h"

#include <string>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

namespace mdash {

/// Holds a certificate or key for libraries that can only read files. It is never written to disk.
class MemoryFile
{
public:
    explicit MemoryFile(const Secret &content) : m_descriptor(content.isEmpty() ? -1 : memfd_create("pem", MFD_CLOEXEC))
    {
        const QByteArray &bytes = content.reveal();
        if (m_descriptor >= 0 && fchmod(m_descriptor, S_IRUSR) == 0 &&
            ::write(m_descriptor, bytes.constData(), static_cast<std::size_t>(bytes.size())) == bytes.size())
            m_path = "/proc/self/fd/" + std::to_string(m_descriptor);
    }
    ~MemoryFile()
    {
        if (m_descriptor >= 0)
            ::close(m_descriptor);
    }
    MemoryFile(const MemoryFile &) = delete;
    MemoryFile &operator=(const MemoryFile &) = delete;

    /// Without content, returns a path that cannot exist, because libraries search the home directory if they get no path.
    [[nodiscard]] const char *path() const { return m_path.c_str(); }

private:
    int m_descriptor;
    std::string m_path = "/dev/null/none";
};

} // namespace mdash
