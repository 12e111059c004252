#pragma once

#include <QString>

#include <string>

namespace mdash {

/// The settings of a data source that can name a server.
struct SourceAddresses
{
    QString url;
    std::string jsonData;
};

/// Whether @p wanted sends its credentials to a scheme, host or port to which @p stored does not.
[[nodiscard]] bool hasNewOrigin(const SourceAddresses &wanted, const SourceAddresses &stored);

} // namespace mdash
