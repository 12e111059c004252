#pragma once

#include "base/error.h"

namespace mdash::console {

/// A link to a console page: `mdash://<profile>/<page>?object=…&filter=…`. It contains no host and only navigates.
struct PageUrl
{
    QString profile = {}; // name
    QString page = {}; // page id; empty for the first page
    QString object = {}, filter = {};

    [[nodiscard]] QString text() const;
    friend bool operator==(const PageUrl &, const PageUrl &) = default;
};

[[nodiscard]] bool isPageUrl(const QString &text);
/// Fails with InvalidInput, stating the expected format. Unknown parameters are ignored.
[[nodiscard]] Result<PageUrl> parsePageUrl(const QString &text, const QStringList &pages);

} // namespace mdash::console
