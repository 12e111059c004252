#include "platform/config/spelling.h"

#include <algorithm>
#include <vector>

namespace mdash {

int editDistance(const QString &one, const QString &other)
{
    const QString a = one.toLower(), b = other.toLower();
    std::vector<int> row(static_cast<std::size_t>(b.size()) + 1);
    for (std::size_t j = 0; j < row.size(); ++j)
        row[j] = static_cast<int>(j);
    for (qsizetype i = 1; i <= a.size(); ++i) {
        int diagonal = row[0];
        row[0] = static_cast<int>(i);
        for (qsizetype j = 1; j <= b.size(); ++j) {
            const auto column = static_cast<std::size_t>(j);
            const int changed = diagonal + (a[i - 1] == b[j - 1] ? 0 : 1);
            diagonal = row[column];
            row[column] = std::min({row[column] + 1, row[column - 1] + 1, changed});
        }
    }
    return row.back();
}

bool isMistyped(const QString &written, const QString &meant)
{
    return editDistance(written, meant) <= std::max(meant.size() > 3 ? 2 : 1, static_cast<int>(meant.size()) / 3);
}

QString nearestName(const QString &written, const QStringList &known)
{
    constexpr qsizetype maxLength = 100, sharedBeginning = 5;
    const QString name = written.left(maxLength);
    const auto nearest = std::ranges::min_element(known, {}, [&](const QString &each) { return editDistance(name, each); });
    const bool isNear = nearest != known.end() && (isMistyped(name, *nearest) || name.startsWith(nearest->left(sharedBeginning)));
    return isNear ? *nearest : QString();
}

} // namespace mdash
