#pragma once

#include "base/usertext.h"

#include <QSet>

// Helpers that combine and edit UserTexts without losing their ids.

namespace mdash {

/// "label: text". The label names a field or what failed, and may be of any type that userText() accepts.
template<class Label>
[[nodiscard]] UserText withLabel(const Label &label, const UserText &text)
{
    return userText("text.withReason", QStringLiteral("%1: %2"), label, text);
}

/// "a or b or c"
[[nodiscard]] inline UserText joinWithOr(const QStringList &choices)
{
    UserText all = choices.value(0);
    for (const QString &choice : choices.mid(1))
        all = userText("text.or", QStringLiteral("%1 or %2"), all, choice);
    return all;
}

/// @p edited, which was derived from @p original by cutting or filtering. It keeps the id if the edit changed nothing.
[[nodiscard]] inline UserText keepIdIfUnchanged(const UserText &original, const QString &edited)
{
    return edited == original ? original : UserText(edited);
}

/// Like QStringList::removeDuplicates().
[[nodiscard]] inline UserTextList withoutDuplicates(const UserTextList &texts)
{
    UserTextList unique;
    QSet<QString> seen;
    for (const UserText &text : texts) {
        if (!seen.contains(text))
            unique.append(text);
        seen.insert(text);
    }
    return unique;
}

} // namespace mdash
