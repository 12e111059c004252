#pragma once

#include "base/error.h"

namespace mdash::console {

/// A place in the console: `mdash://<profile>/<page>?object=…&filter=…`. It names no host, and does nothing but show.
struct PageAddress
{
    QString profile = {}; // name
    QString page = {}; // id; empty: the first
    QString object = {}, filter = {};

    [[nodiscard]] QString text() const;
    friend bool operator==(const PageAddress &, const PageAddress &) = default;
};

[[nodiscard]] bool isPageAddress(const QString &text);
/// Fails with InvalidInput that says what was expected. Unknown parameters are ignored.
[[nodiscard]] Result<PageAddress> parsePageAddress(const QString &text, const QStringList &pages);

} // namespace mdash::console
