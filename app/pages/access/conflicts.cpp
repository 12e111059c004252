#include "pages/access/conflicts.h"

#include "pages/access/accesstexts.h"

namespace mdash::console {

Result<void> Conflicts::check(const std::vector<Field> &fields) const
{
    QStringList messages;
    for (const auto &[title, shown, wanted, stored] : fields) {
        if (wanted == shown || stored == wanted || stored == m_reported->value(title, shown))
            continue;
        m_reported->insert(title, stored);
        messages.append(AccessTexts::tr("%1 was changed by someone else from “%2” to “%3”.").arg(title, shown, stored));
    }
    if (messages.isEmpty())
        return {};
    return fail(ErrorCode::Conflict, messages.join(u' ') + u' ' + AccessTexts::tr("Try again to overwrite that change."));
}

} // namespace mdash::console
