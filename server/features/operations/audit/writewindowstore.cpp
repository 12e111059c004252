#include "features/operations/audit/writewindowstore.h"

#include "base/try.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<WriteWindow> WriteWindowStore::find(SessionId id)
{
    const auto read = [](const Row &row) {
        const qint64 remaining = std::max<qint64>(0, row.integer(0));
        return WriteWindow{!row.isNull(0), remaining, remaining > 0 ? row.text(1) : QString()};
    };
    return m_database.selectOne(u"SELECT writes_until - DBNOW, write_reason FROM user_session WHERE id = ?"_s, {id}, read)
        .map([](const std::optional<WriteWindow> &found) { return found.value_or(WriteWindow()); });
}

Result<void> WriteWindowStore::set(SessionId id, std::chrono::milliseconds span, const QString &reason)
{
    TRY(span.count() > 0 ? m_database.execute(u"UPDATE user_session SET writes_until = DBNOW + ?, write_reason = ? WHERE id = ?"_s,
                                              {static_cast<qint64>(span.count()), reason, id})
                         : m_database.execute(u"UPDATE user_session SET writes_until = 0, write_reason = NULL WHERE id = ?"_s, {id}));
    return {};
}

} // namespace mdash
